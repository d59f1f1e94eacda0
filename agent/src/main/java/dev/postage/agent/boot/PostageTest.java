package dev.postage.agent.boot;

/**
 * One run of a test, which owns the work that it hands over, as a request does. Requests come first: tests have tables of their own,
 * which are only consulted for work that no request claims. So the rows of a server are the same whether or not a test has started it.
 */
public abstract class PostageTest extends PostageRequest {

    /** Whether it has handed over a task or created a callback. */
    protected volatile boolean handedOver;

    /** False for a suspend function, whose continuations {@link PostageCoroutines} follows. */
    final boolean ownsCallbacks;

    protected PostageTest(boolean ownsCallbacks) {
        this.ownsCallbacks = ownsCallbacks;
    }

    /** The test that a thread is working for; null if there is none, or if it is working for a request. */
    public static PostageTest of(PostageThread state) {
        PostageExecution execution = state.currentInvocation;
        while (execution != null && execution != state.requestSlice && execution.test == null) {
            execution = execution.around;
        }
        boolean disowned = execution == null || (execution == state.requestSlice && state.requestSlice.disowned);
        return disowned || state.request() != null ? null : execution.test;
    }
}
