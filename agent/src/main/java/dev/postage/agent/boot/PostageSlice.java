package dev.postage.agent.boot;

/** A stretch of work that one thread does for a request or for a test on another thread, with the state that the thread has to restore afterwards. */
public final class PostageSlice extends PostageExecution {

    public final PostageRequest request;

    /** The slice that this one interrupts, or null. */
    public final PostageSlice interrupted;

    /** The {@link PostageThread#trackedCallDepth} of the task or callback with which it ends, if any. */
    public int callDepth = Integer.MIN_VALUE;

    /** The handler with whose call it ends, or null; and how many further calls of that are on the stack. */
    public PostageHandler handler;

    int handlerDepth;

    /** One bit for each of its request's handlers that it has entered. */
    public int enteredHandlers;

    /** Whether the request has started the thread. */
    public boolean wholeThread;

    /** Whether the request began with this slice. */
    public boolean initial;

    /** Its call paths; null unless those are recorded. */
    public PostageTree tree;

    /** The thread's position in the call tree that it used before. */
    public final PostagePathTracker outerPaths;

    /** Whether its work belongs to no request after all. */
    public volatile boolean disowned;

    /** In a slice of a test, the cost of the tests and listeners that have run inside it; null for none. Opaque to this package. */
    public Object inOtherRows;

    /** Whether its test has been charged for it. Guarded by this slice's monitor. */
    public boolean settled;

    /** Whether its meter has become background work. */
    public boolean adopted;

    /** Where its task was handed over; null if that is unknown. */
    PostageOrigin origin;

    private final long begunNs = System.nanoTime();
    private final int handing;
    private final Object handedTask;

    /** @param statistics the listener that is being called, or null */
    public PostageSlice(PostageThread state, PostageRequest request, Object statistics) {
        super(statistics, state.currentInvocation);
        this.request = request;
        this.test = request instanceof PostageTest run ? run : null;
        this.interrupted = state.requestSlice;
        this.outerPaths = state.pathTracker;
        this.handing = state.handoverDepth;
        this.handedTask = state.taskInHandover;
    }

    /** Makes this the current thread's innermost slice. The thread must be muted. */
    public void begin(PostageThread state) {
        if (state.callTree != null) {
            // a muted thread's allocations are the agent's already
            long agentBytes = state.agentBytes;
            tree = new PostageTree(state);
            state.agentBytes = agentBytes;
            state.pathTracker = new PostagePathTracker(tree);
            state.pathTracker.beginsRow(this);
        }
        state.currentInvocation = this;
        state.requestSlice = this;
        request.changeOpenSlices(1);
        // an executor may run other requests' tasks while it accepts one
        PostageTasks.reset(state);
    }

    /** Undoes {@link #begin}. */
    public void end(PostageThread state) {
        state.pathTracker = outerPaths;
        state.currentInvocation = around;
        state.requestSlice = interrupted;
        request.changeOpenSlices(-1);
        state.handoverDepth = handing;
        state.taskInHandover = handedTask;
    }

    /** Whether this has turned out to be a background activity, which the request merely happened to start. */
    public boolean isBackground() {
        if (!initial && request.isExpired() && System.nanoTime() - begunNs > PostageRequest.LONGEST_AFTERMATH_NS) {
            disowned = true;
        }
        return disowned;
    }
}
