package dev.postage.agent.boot;

/**
 * Looks for the message loop of a program that has no delivery point, and takes two snapshots in it. The candidates are
 * the loops and methods of the class that has {@code main}, and an <em>iteration</em> is one pass through one of them.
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

    private PostageLoopFinder() {}

    /** Asks for snapshots after these iterations, counted from 1; to be called just before counting begins. */
    public static void snapshotAfter(long first, long last) {
        firstMark = first;
        lastMark = last;
    }

    /** Called on entry to a candidate method, and before each jump back to the head of a candidate loop. */
    public static void iteration(int candidate) {
        if (lastMark == 0) {
            return;
        }
        long iteration = ++ITERATIONS[candidate & (COUNTERS - 1)];
        PostageMainLocals.expectLoopLocals(iteration >= lastMark && candidate == leader);
        if (iteration == firstMark) {
            leader = candidate;
            PostagePeak.changesLoop(iteration);
            mark(true, iteration);
            PostageTree.endWarmUp();
            PostagePeak.begins(PostagePeak.ITERATION);
        } else if (iteration > firstMark && candidate == leader) {
            PostagePeak.ends(PostagePeak.ITERATION);
            if (iteration == lastMark) {
                mark(false, iteration);
            }
            PostagePeak.begins(PostagePeak.ITERATION);
        }
    }

    private static void mark(boolean first, long iteration) {
        // a snapshot in the middle of a message would count towards its peak
        if (PostagePeak.isMeasuring()) {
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
