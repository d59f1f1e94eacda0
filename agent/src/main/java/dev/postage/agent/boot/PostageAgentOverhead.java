package dev.postage.agent.boot;

/**
 * Excludes JDK code that only runs because an agent is present from all counts, including the JVM's own figure for
 * allocated bytes. Calls nest, also with other uncounted methods.
 */
public final class PostageAgentOverhead {
    private PostageAgentOverhead() {}

    /** Called on entry to such a method. */
    public static void mutes() {
        PostageThreads.silence();
        PostageThread state = PostageThreads.current();
        if (outermost(state)) {
            state.primaryCounters.agentBytes -= PostageThreads.hooks.allocated();
        }
    }

    /** Called when it returns or throws. */
    public static void unmutes() {
        PostageThread state = PostageThreads.current();
        if (outermost(state)) {
            state.primaryCounters.agentBytes += PostageThreads.hooks.allocated();
        }
        PostageThreads.endSilence();
    }

    /**
     * Whether this method is the only reason why the thread is muted. Otherwise its bytes belong to the enclosing one.
     */
    private static boolean outermost(PostageThread state) {
        return state.inUncountedMethod && state.uncountedMethodDepth == 1;
    }
}
