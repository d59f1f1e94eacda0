package dev.postage.agent.collect.rows;

import dev.postage.agent.collect.totals.InvocationCost;

/** What a request or a run of a test has cost so far. Guarded by the statistics to which it has been added. */
public final class RunTotals {

    /** In the order of {@link InvocationCost#totals}, and then the same without scaffolding. */
    final long[] totals;

    /** How many messages share the cost; more than 1 for a batch. */
    final int messages;

    RunTotals(InvocationCost cost, int messages) {
        this.totals = new long[2 * cost.totals.length];
        this.messages = messages;
        add(cost);
    }

    void add(InvocationCost cost) {
        InvocationCost scaffolding = cost.details.scaffolding;
        for (int i = 0; i < cost.totals.length; i++) {
            totals[i] += cost.totals[i];
            totals[cost.totals.length + i] += cost.totals[i] - (scaffolding == null ? 0 : scaffolding.totals[i]);
        }
    }
}
