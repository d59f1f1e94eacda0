package dev.postage.agent.boot;

/**
 * Decides whether the task that a thread is submitting leaves that thread. The methods that accept tasks nest, because executors wrap
 * each other. The outermost one counts the handoff when it returns, unless the task has run in the meantime, or the innermost
 * executor has kept it for the current thread. Known pools and event loops report that themselves; any other executor keeps the task
 * if it is among the thread's {@linkplain PostageOwnExecutors own}.
 */
public final class PostageHandoffs {
    /** {@code java.util.concurrent.Executor}, which this package may not name. */
    private static Class<?> executorType;

    /** How many methods that accept tasks or run a queue of them are on the stack. */
    private int depth;

    /** The depth at which the current submission began; 0 if there is none. */
    private int submissionDepth;

    /** The task of that outermost call; null if the executor never runs it directly. */
    private Object task;

    /** The last executor that the submission has reached. */
    private Object innermost;

    /** Whether the submission has turned out not to reach another thread. */
    private boolean stays;

    private final PostageOwnExecutors own = new PostageOwnExecutors();

    /** The {@code ThreadPoolExecutor} whose worker the thread is, or null. */
    private Object ownPool;

    private PostageHandoffs() {}

    /** To be called before the program starts, with the interface {@code Executor}. */
    public static void initialize(Class<?> executor) {
        executorType = executor;
        var unusedList = new PostageOwnExecutors();
        var unusedEntry = new PostageOwnExecutor();
    }

    /** A method named {@code execute} begins. It only accepts a task if its receiver is an {@code Executor}. */
    public static void executes(Object receiver, Object task) {
        if (executorType.isInstance(receiver)) {
            accepts(receiver, task);
        } else {
            ofThread().depth++;
        }
    }

    /**
     * A method that accepts a task begins.
     *
     * @param task null if the method never runs it directly
     */
    public static void accepts(Object executor, Object task) {
        PostageHandoffs state = ofThread();
        state.depth++;
        if (PostageVirtualThreads.isScheduler(executor) || PostageVirtualThreads.isCarrier(Thread.currentThread())) {
            return;
        }
        if (state.submissionDepth == 0) {
            state.submissionDepth = state.depth;
            state.task = task;
        }
        state.stays = state.own.contains(executor, state.submissionDepth);
        state.innermost = executor;
        state.own.enter(executor, state.depth);
    }

    /** That method returns. The result is 1 if that completes a handoff, otherwise 0. */
    public static long returns() {
        PostageHandoffs state = ofThread();
        Object executor = state.own.leave(state.depth);
        if (state.stays && state.task != null && executor != null && executor != state.innermost) {
            // a serial executor passes only its first task on, and the later ones follow that one to this thread
            state.own.beginWait(executor, state.task);
        }
        return state.leave() && !state.stays ? 1 : 0;
    }

    /** A method begins that runs the executor's queue on this thread. */
    public static void drains(Object executor) {
        PostageHandoffs state = ofThread();
        state.own.enter(executor, ++state.depth);
    }

    /** That method ends, or one that accepts a task throws, as when it rejects the task. */
    public static void leaves() {
        PostageHandoffs state = ofThread();
        state.own.leave(state.depth);
        state.leave();
    }

    /** The thread has created an executor whose tasks it is going to run itself. */
    public static void adopts(Object executor) {
        ofThread().own.beginWait(executor, executor);
    }

    /** That executor is shut down. */
    public static void abandons(Object executor) {
        ofThread().own.endWaits(executor);
    }

    /** The executor has found out whether the task stays away from other threads. */
    public static void stays(boolean stays) {
        ofThread().stays = stays;
    }

    /** The executor will run the task on this thread. */
    public static void runsOn(Thread thread) {
        stays(thread == Thread.currentThread());
    }

    /** The task goes to a {@code ThreadPoolExecutor} with at most this many threads. */
    public static void runsIn(Object pool, int threads) {
        PostageHandoffs state = ofThread();
        state.stays = pool == state.ownPool && threads <= 1;
    }

    /** The thread begins to work for a {@code ThreadPoolExecutor}; null when it stops. */
    public static void worksFor(Object pool) {
        ofThread().ownPool = pool;
    }

    /** A method begins that may be the body of a task. If the task is being submitted, its own submissions are new ones. */
    static void runs(Object task) {
        PostageHandoffs state = PostageThreads.current().primary().handoffTracker;
        if (state == null) {
            return;
        }
        state.own.endWaits(task);
        if (state.task == task) {
            state.endSubmission();
        }
    }

    /** Returns whether the method that is left began the current submission. */
    private boolean leave() {
        if (depth == 0) {
            // it was entered before counting began
            return false;
        }
        boolean outermost = depth-- == submissionDepth;
        if (outermost) {
            endSubmission();
        }
        return outermost;
    }

    private void endSubmission() {
        submissionDepth = 0;
        innermost = null;
        task = null;
    }

    private static PostageHandoffs ofThread() {
        PostageThread thread = PostageThreads.current().primary();
        if (thread.handoffTracker == null) {
            // muted, so that the bytes count as the agent's
            PostageThread muted = PostageThreads.mute();
            try {
                thread.handoffTracker = new PostageHandoffs();
            } finally {
                PostageThreads.unmute(muted);
            }
        }
        return thread.handoffTracker;
    }
}
