package dev.postage.agent.collect.rows;

import dev.postage.agent.collect.totals.InvocationCost;

/** What a request or a run of a test has cost so far. Guarded by the statistics to which it has been added. */
public final class RunTotals {

    /** In the order of {@link InvocationCost#totals}. */
    final long[] totals;

    /** How many messages share the cost; more than 1 for a batch. */
    final int messages;

    /** @param totals not copied */
    RunTotals(long[] totals, int messages) {
        this.totals = totals;
        this.messages = messages;
    }

    void add(InvocationCost cost) {
        for (int i = 0; i < totals.length; i++) {
            totals[i] += cost.totals[i];
        }
    }
}
