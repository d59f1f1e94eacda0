package dev.postage.agent.boot;

/**
 * Counts nothing but what runs below some methods, each on its thread: everywhere else a thread counts apart, as it does inside
 * of bodies that are not counted.
 */
public final class PostageInside {
    /** Whether that is so; to be set before counting begins. */
    public static boolean on;

    private PostageInside() {}

    /** One of the methods begins. Recursion is below the first call. */
    public static void begins() {
        PostageThread state = PostageThreads.current().primary();
        setDepth(state, state.insideDepth + 1);
    }

    /** It ends, by return or by exception. */
    public static void ends() {
        PostageThread state = PostageThreads.current().primary();
        // 0 for a thread that was inside already when counting began
        if (state.insideDepth > 0) {
            setDepth(state, state.insideDepth - 1);
        }
    }

    /** Starts or stops counting on the current thread, whose counters these are, if the depth leaves or reaches 0. */
    static void setDepth(PostageThread state, int depth) {
        int before = state.insideDepth;
        state.insideDepth = depth;
        if (before == 0 && depth > 0) {
            // an exception in code that is not instrumented may have left a handover open
            PostageTasks.reset(state);
            PostageThreads.endSilence();
        } else if (before > 0 && depth == 0) {
            PostageThreads.silence();
        }
    }

    /** Where a thread counts that is in none of the methods. */
    static PostageThread outside(PostageThread state) {
        if (!on) {
            return state;
        }
        PostageThread apart = state.scratch == null ? PostagePages.scratch(state) : state.scratch;
        apart.silences = 1;
        apart.silenced = true;
        return apart;
    }

    /** The current thread's counters, its proper ones also where nothing is counted but the agent is not at work. */
    static PostageThread here() {
        PostageThread state = PostageThreads.current();
        return on && state.silenced ? state.owner : state;
    }
}
