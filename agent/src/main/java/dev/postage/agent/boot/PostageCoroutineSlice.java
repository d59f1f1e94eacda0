package dev.postage.agent.boot;

/** A stretch of a coroutine that runs on one thread without suspending, with what the thread has to restore afterwards. */
final class PostageCoroutineSlice {
    /** The slice that was running on this thread before, or null. */
    final PostageCoroutineSlice around;

    /** The innermost call that this slice belongs to, or null. */
    final PostageSuspendCall call;

    final int insideDepth;
    final int deliveryDepth;
    final PostageExecution execution;

    /**
     * How much of the thread's inside depth comes from callers that merely run this coroutine, which was created outside. It is
     * counted as part of their call, but the continuations that it creates do not belong inside.
     */
    int borrowedDepth;

    /** If this is the first slice of its call, the continuation that is waiting for the result; otherwise null. */
    Object completion;

    /** Allocates an instance as the agent's overhead, so that its bytes are not taken for the JVM's. */
    static PostageCoroutineSlice create(PostageThread state, PostageSuspendCall call) {
        PostageThread muted = PostageThreads.mute();
        try {
            return new PostageCoroutineSlice(state, call);
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    private PostageCoroutineSlice(PostageThread state, PostageSuspendCall call) {
        this.around = state.coroutineSlice;
        this.call = call;
        this.borrowedDepth = around == null ? 0 : around.borrowedDepth;
        this.insideDepth = state.insideDepth;
        this.deliveryDepth = state.deliveryDepth;
        this.execution = state.currentInvocation;
    }
}
