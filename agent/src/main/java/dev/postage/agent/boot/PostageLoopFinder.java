package dev.postage.agent.boot;

/**
 * Looks for the message loop of a program that has no delivery point, and takes two snapshots in it. The candidates are
 * the loops and methods of the class that has {@code main} and the loops of the classes that it calls, and an
 * <em>iteration</em> is one pass through one of them.
 *
 * <p>Inner loops, and those that prepare the input, get through their iterations sooner than the message loop. So the
 * candidate that is the last to reach the first mark wins. That is only a guess: whoever reads the snapshots must check
 * them against the difference of two runs. For the same reason, it does no harm if threads race here.
 */
public final class PostageLoopFinder {
    /** A power of two. Candidates with the same remainder share a counter. */
    private static final int COUNTERS = 1 << 10;

    private static final long[] ITERATIONS = new long[COUNTERS];

    private static long firstMark;

    /** 0 if no snapshots are wanted. */
    private static long lastMark;

    private static int leader;
    private static int known;

    private PostageLoopFinder() {}

    /**
     * Asks for snapshots after these iterations, counted from 1; to be called just before counting begins.
     *
     * @param loop the only candidate; -1 if every loop is one
     */
    public static void snapshotAfter(long first, long last, int loop) {
        firstMark = first;
        lastMark = last;
        known = loop;
    }

    /** Called on entry to a method whose loop is only a candidate if one call makes all the passes. */
    public static void restart(int candidate) {
        ITERATIONS[candidate & (COUNTERS - 1)] = 0;
    }

    /** Called on entry to a candidate method, and before each jump back to the head of a candidate loop. */
    public static void iteration(int candidate, String place) {
        if (lastMark == 0 || (known >= 0 && candidate != known)) {
            PostageMainLocals.expectLoopLocals(false);
            return;
        }
        long iteration = ++ITERATIONS[candidate & (COUNTERS - 1)];
        PostageMainLocals.expectLoopLocals(iteration >= lastMark && candidate == leader);
        // the passes just beyond the planned ones show that a loop is too fast
        if (iteration >= firstMark && iteration <= 2 * firstMark + 2) {
            PostageMessages.passes(candidate, place, iteration);
        }
        if (iteration == firstMark) {
            leader = candidate;
            PostageMessages.changesLoop(iteration);
            mark(true, iteration);
            PostageTree.endWarmUp();
            PostageMessages.begins(PostageMessages.ITERATION);
        } else if (iteration > firstMark && iteration <= 2 * firstMark + 2 && candidate == leader) {
            PostageMessages.ends(PostageMessages.ITERATION);
            if (iteration == lastMark) {
                mark(false, iteration);
            }
            PostageMessages.begins(PostageMessages.ITERATION);
        }
    }

    private static void mark(boolean first, long iteration) {
        // a snapshot in the middle of a message would count towards its peak
        if (PostageMessages.forbidsSnapshots) {
            return;
        }
        // the agent itself may be running a class of the JDK that has a main method
        if (PostageInside.here().primaryCounters != null) {
            return;
        }
        PostageThread state = PostageThreads.mute();
        try {
            PostageThreads.hooks.snapshotIteration(first, iteration);
        } finally {
            PostageThreads.unmute(state);
        }
    }
}
