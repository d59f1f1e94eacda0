package dev.postage.agent.boot;

/**
 * Keeps what the JDK does only because there is an agent out of all counts, its bytes too. Calls nest, also with other bodies
 * that are not counted.
 */
public final class PostageAgentOverhead {
    private PostageAgentOverhead() {}

    /** Such a body begins. */
    public static void mutes() {
        PostageThreads.silence();
        PostageThread state = PostageThreads.current();
        if (outermost(state)) {
            state.owner.agentBytes -= PostageThreads.hooks.allocated();
        }
    }

    /** It ends, by return or by exception. */
    public static void unmutes() {
        PostageThread state = PostageThreads.current();
        if (outermost(state)) {
            state.owner.agentBytes += PostageThreads.hooks.allocated();
        }
        PostageThreads.endSilence();
    }

    /** Whether this body alone is why the thread counts apart: else its bytes are where those of the one around it are. */
    private static boolean outermost(PostageThread state) {
        return state.silenced && state.silences == 1;
    }
}
