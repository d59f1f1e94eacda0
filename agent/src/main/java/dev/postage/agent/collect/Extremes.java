package dev.postage.agent.collect;

import dev.postage.agent.counts.PointCounts;
import java.util.Arrays;

/** The minimum and maximum of each metric over many runs. The latest runs may still grow, as the work that they handed over ends. */
final class Extremes {

    /** Work that ends this many runs later is missing from the minimum. */
    private static final int RECENT = 64;

    private final long[] highest;
    private final long[] lowest;
    private long[][] recent = {};
    private int next;
    private boolean empty = true;

    /** @param width how many numbers a cost has */
    Extremes(int width) {
        highest = new long[width];
        lowest = new long[width];
        Arrays.fill(lowest, Long.MAX_VALUE);
    }

    /** Adds a run. If it may grow, the array is kept, and {@link #grew} must follow each change. */
    void add(long[] run, boolean mayGrow) {
        empty = false;
        grew(run);
        if (mayGrow) {
            recent = recent.length == 0 ? new long[RECENT][] : recent;
            lower(lowest, recent[next]);
            recent[next] = run;
            next = (next + 1) % RECENT;
        } else {
            lower(lowest, run);
        }
    }

    void grew(long[] run) {
        for (int i = 0; i < run.length; i++) {
            if (run[i] > highest[i]) {
                highest[i] = run[i];
            }
        }
    }

    private static void lower(long[] minimum, long[] run) {
        for (int i = 0; run != null && i < run.length; i++) {
            if (run[i] < minimum[i]) {
                minimum[i] = run[i];
            }
        }
    }

    PointCounts.Cost highest() {
        return new InvocationCost(highest, null, InvocationDetails.NONE).counts();
    }

    PointCounts.Cost lowest() {
        long[] minimum = empty ? new long[lowest.length] : lowest.clone();
        for (long[] run : recent) {
            lower(minimum, run);
        }
        return new InvocationCost(minimum, null, InvocationDetails.NONE).counts();
    }
}
