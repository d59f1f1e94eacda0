package dev.postage.agent.boot;

/**
 * Looks for the message loop of a program that has no delivery point, and takes two snapshots in it. The candidates are
 * the loops and methods of the class that has {@code main}, and a <em>lap</em> is one pass through one of them.
 *
 * <p>Inner loops, and those that prepare the input, get through their laps sooner than the message loop. So the
 * candidate that is the last to reach the first mark wins. That is only a guess: whoever reads the snapshots must check
 * them against the difference of two runs. For the same reason, it does no harm if threads race here.
 */
public final class PostageLaps {
    /** A power of two. Candidates with the same remainder share a counter. */
    private static final int COUNTERS = 1 << 10;

    private static final long[] LAPS = new long[COUNTERS];

    private static long firstMark;

    /** 0 if no snapshots are wanted. */
    private static long lastMark;

    /** Negative until a candidate has reached the first mark. */
    private static int leader = -1;

    private PostageLaps() {}

    /** Asks for snapshots after these laps, counted from 1; to be called just before counting begins. */
    public static void markAfter(long first, long last) {
        firstMark = first;
        lastMark = last;
    }

    /** Called on entry to a candidate method, and before each jump back to the head of a candidate loop. */
    public static void lap(int candidate) {
        if (lastMark == 0) {
            return;
        }
        long lap = ++LAPS[candidate & (COUNTERS - 1)];
        if (lap == firstMark) {
            leader = candidate;
            PostageMainLocals.forgetLoop();
            PostagePeak.changesLoop(lap);
            mark(true, lap);
            PostageTree.endWarmUp();
            PostagePeak.begins(PostagePeak.LAP);
        } else if (lap > firstMark && candidate == leader) {
            PostagePeak.ends(PostagePeak.LAP);
            if (lap == lastMark) {
                mark(false, lap);
            }
            PostagePeak.begins(PostagePeak.LAP);
        }
    }

    /**
     * A method with loops is about to return, and to pass its variables to {@link PostageMainLocals}.
     *
     * @param first the candidate of its first loop; those of the others follow
     */
    public static void leavesLoops(int first, int loops) {
        PostageMainLocals.expectLoopLocals(leader >= 0 && ((leader - first) & Short.MAX_VALUE) < loops);
    }

    private static void mark(boolean first, long lap) {
        // the agent itself may be running a class of the JDK that has a main method
        if (PostageInside.here().primaryCounters != null) {
            return;
        }
        PostageThread state = PostageThreads.mute();
        try {
            PostageThreads.hooks.markLap(first, lap);
        } finally {
            PostageThreads.unmute(state);
        }
    }
}
