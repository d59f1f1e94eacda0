package dev.postage.agent.collect.rows;

import dev.postage.agent.collect.totals.InvocationCost;
import dev.postage.agent.collect.totals.InvocationDetails;
import dev.postage.agent.counts.PointCounts;
import java.util.Arrays;

/** The minimum and maximum of each metric over many runs. The latest runs may still grow, as the work that they handed over ends. */
final class Extremes {

    /** Work that ends this many runs later is missing from the minimum. */
    private static final int RECENT = 64;

    private final long[] highest;
    private final long[] lowest;
    private RunTotals[] recent = {};
    private int next;
    private boolean empty = true;

    /** @param width how many numbers a cost has */
    Extremes(int width) {
        highest = new long[2 * width];
        lowest = new long[2 * width];
        Arrays.fill(lowest, Long.MAX_VALUE);
    }

    /** Adds a run. If it may grow, it is kept, and {@link #grew} must follow each change. */
    void add(RunTotals run, boolean mayGrow) {
        empty = false;
        grew(run);
        if (mayGrow) {
            recent = recent.length == 0 ? new RunTotals[RECENT] : recent;
            lower(lowest, recent[next]);
            recent[next] = run;
            next = (next + 1) % RECENT;
        } else {
            lower(lowest, run);
        }
    }

    /**
     * Updates the maximum after a run has grown. A message's share of a batch is rounded up here and down for the
     * minimum, so that the mean lies between the two.
     */
    void grew(RunTotals run) {
        for (int i = 0; i < run.totals.length; i++) {
            long share = run.messages == 1 ? run.totals[i] : (run.totals[i] + run.messages - 1) / run.messages;
            if (share > highest[i]) {
                highest[i] = share;
            }
        }
    }

    private static void lower(long[] minimum, RunTotals run) {
        for (int i = 0; run != null && i < run.totals.length; i++) {
            long share = run.messages == 1 ? run.totals[i] : run.totals[i] / run.messages;
            if (share < minimum[i]) {
                minimum[i] = share;
            }
        }
    }

    PointCounts.Cost highest(boolean withScaffolding) {
        return counts(highest, withScaffolding);
    }

    PointCounts.Cost lowest(boolean withScaffolding) {
        long[] minimum = empty ? new long[lowest.length] : lowest.clone();
        for (RunTotals run : recent) {
            lower(minimum, run);
        }
        return counts(minimum, withScaffolding);
    }

    private static PointCounts.Cost counts(long[] both, boolean withScaffolding) {
        int from = withScaffolding ? 0 : both.length / 2;
        return new InvocationCost(Arrays.copyOfRange(both, from, from + both.length / 2), null, InvocationDetails.NONE)
                .counts();
    }
}
