package dev.postage.agent.boot;

/** Implements the option {@code inside}: a thread is muted except while it runs one of the named methods. */
public final class PostageInside {
    /** Whether the option is in use; to be set before counting begins. */
    public static boolean on;

    private PostageInside() {}

    /** Called on entry to one of the methods. Calls nest. */
    public static void begins() {
        PostageThread state = PostageThreads.current().primary();
        setDepth(state, state.insideDepth + 1);
    }

    /** Called when it returns or throws. */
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

    /** Returns the counters that a thread uses outside the methods. */
    static PostageThread outside(PostageThread state) {
        if (!on) {
            return state;
        }
        PostageThread apart = state.scratchCounters == null ? PostagePages.scratch(state) : state.scratchCounters;
        apart.uncountedMethodDepth = 1;
        apart.inUncountedMethod = true;
        return apart;
    }

    /** Returns the current thread's primary counters, unless the agent is at work on it; then its scratch counters. */
    static PostageThread here() {
        PostageThread state = PostageThreads.current();
        return on && state.inUncountedMethod ? state.primaryCounters : state;
    }
}
