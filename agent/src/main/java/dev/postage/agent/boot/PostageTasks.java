package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;

/**
 * Tracks the tasks that the methods named by {@code inside} hand to other threads. A task is counted where it runs, and
 * is known by its identity until then. The tasks of a request or test are followed by {@link PostageRequests}.
 */
public final class PostageTasks {
    /** Whether a task has been handed to another thread. */
    public static volatile boolean followedAny;

    private static final PostageLock LOCK = new PostageLock();

    /** The tasks that have not started to run. They all have the same owner, which never finishes. */
    private static PostageOwners tasks;

    private static PostageRequest owner;
    private static int number;

    private PostageTasks() {}

    static void enable() {
        tasks = new PostageOwners();
        owner = new PostageRequest();
    }

    /**
     * The current thread is about to hand a task over. Whatever the executor does to accept it, such as starting a thread, is not
     * another task.
     *
     * @param task null for a pool's internal call
     */
    @DontInline
    public static void hands(Object task) {
        PostageThread state = inside();
        if (state == null) {
            return;
        }
        if (state.handoverDepth++ == 0) {
            leavesThread(state, task);
        } else if (state.dispatchedCoroutine != null) {
            leavesThread(state, state.dispatchedCoroutine);
        }
    }

    /**
     * Like {@link #hands}, for a coroutine. Its dispatcher may be this thread's event loop, so it only counts as
     * leaving if a nested handover follows.
     */
    public static void dispatches(Object coroutine) {
        PostageThread state = inside();
        if (state != null && state.handoverDepth++ == 0) {
            // a coroutine belongs to the request that started it, not to one that wakes it
            state.dispatchedCoroutine = PostageInside.on ? coroutine : null;
        }
    }

    /** The call that hands over has returned. */
    @DontInline
    public static void handed() {
        PostageThread state = inside();
        if (state != null && state.handoverDepth > 0 && --state.handoverDepth == 0) {
            if (PostageInside.on && state.taskInHandover != null) {
                followedAny = true;
            }
            reset(state);
        }
    }

    /** That call has thrown, as when an executor rejects the task. */
    public static void rejected() {
        PostageThread state = inside();
        if (state != null && state.handoverDepth > 0 && --state.handoverDepth == 0) {
            if (!PostageInside.on && state.taskInHandover != null) {
                PostageRequests.rejected(state, state.taskInHandover);
            } else if (state.taskInHandover != null) {
                take(state.taskInHandover);
            }
            reset(state);
        }
    }

    /**
     * A method begins that may be the body of a task.
     *
     * @param forked whether it is a {@code ForkJoinTask}, which any thread may run while it waits for its own
     */
    @DontInline
    public static void begins(Object task, boolean forked) {
        PostageHandoffs.runs(task);
        PostageRequests.taskBegins(task, forked);
        PostageSharedLocks.taskBegins();
        if (!PostageInside.on && !PostageRequests.following) {
            return;
        }
        PostageThread state = PostageThreads.current().primary();
        if (task == state.taskInHandover) {
            // the executor runs it on the caller's thread, where it is counted and may hand over tasks of its own
            reset(state);
        }
        if (!PostageInside.on) {
            return;
        }
        // a virtual thread's run() is never called, so its first task stands for it
        boolean handedOver = number > 0 && (take(task) || (!state.hasRunTask && take(Thread.currentThread())));
        state.hasRunTask = true;
        if (state.taskDepth > 0) {
            state.taskDepth++;
        } else if (handedOver && state.insideDepth == 0) {
            state.taskDepth = 1;
            PostageInside.setDepth(state, 1);
        }
    }

    /** That method returns or throws. */
    @DontInline
    public static void ends() {
        PostageRequests.ends();
        if (!PostageInside.on) {
            return;
        }
        PostageThread state = PostageThreads.current().primary();
        if (state.taskDepth > 0 && --state.taskDepth == 0 && state.insideDepth > 0) {
            PostageInside.setDepth(state, state.insideDepth - 1);
        }
    }

    /** How many followed tasks have not started to run. */
    public static int pending() {
        return number;
    }

    /** Forgets the handover that the thread is in, if any. */
    static void reset(PostageThread state) {
        state.handoverDepth = 0;
        state.taskInHandover = null;
        state.dispatchedCoroutine = null;
    }

    /** The current thread's counters if it is in a request or test, or in code that {@code inside} counts; otherwise null. */
    private static PostageThread inside() {
        if (!PostageInside.on) {
            PostageThread counting = PostageRequests.following ? PostageRequests.counting() : null;
            return counting == null || PostageRequests.owner(counting) == null ? null : counting;
        }
        PostageThread state = PostageThreads.current().primary();
        return state.insideDepth == 0 ? null : state;
    }

    private static void leavesThread(PostageThread state, Object task) {
        state.dispatchedCoroutine = null;
        state.taskInHandover = task;
        if (!PostageInside.on && task != null) {
            PostageRequests.hands(state, task);
        } else if (task != null) {
            remember(task);
        }
    }

    private static void remember(Object task) {
        PostageThread muted = PostageThreads.mute();
        try {
            tasks.enqueue(task, owner);
            changePending(1);
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    private static boolean take(Object task) {
        if (!tasks.mayContain(task)) {
            return false;
        }
        PostageThread muted = PostageThreads.mute();
        try {
            boolean found = tasks.take(task, null) != null;
            changePending(found ? -1 : 0);
            return found;
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    private static void changePending(int change) {
        Thread self = Thread.currentThread();
        try {
            LOCK.acquire();
            number += change;
        } finally {
            if (LOCK.holder == self) {
                LOCK.holder = null;
            }
        }
    }
}
