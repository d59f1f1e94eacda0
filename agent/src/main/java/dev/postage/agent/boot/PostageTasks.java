package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;

/**
 * Tracks the tasks that the methods named by {@code inside} hand to other threads. With {@code follow} a task is counted where it
 * runs, and is known by its identity until then. Without it, only the number of tasks is kept, so that the report can name them.
 * The tasks of a request or test are always followed, by {@link PostageRequests}.
 */
public final class PostageTasks {
    /** Whether tasks are counted where they run; to be set before counting begins. */
    public static boolean follows;

    /** Tasks that were handed over and not followed. */
    public static volatile long unfollowedTasks;

    /** Coroutines that were dispatched to other threads and not followed. */
    public static volatile long unfollowedDispatches;

    private static final int SMALLEST = 1 << 10;

    private static final PostageLock LOCK = new PostageLock();
    private static Object[] tasks = new Object[SMALLEST];
    private static int number;

    private PostageTasks() {}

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
            state.dispatchingCoroutine = false;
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
            state.dispatchingCoroutine = true;
            // a coroutine belongs to the request that started it, not to one that wakes it
            state.dispatchedCoroutine = PostageInside.on ? coroutine : null;
        }
    }

    /** The call that hands over has returned. */
    @DontInline
    public static void handed() {
        PostageThread state = inside();
        if (state != null && state.handoverDepth > 0 && --state.handoverDepth == 0) {
            if (PostageInside.on && state.taskInHandover != null && !follows) {
                countUnfollowed(state.dispatchingCoroutine);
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
            } else if (follows && state.taskInHandover != null) {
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
        if (!follows || !PostageInside.on) {
            return;
        }
        // a virtual thread's run() is never called, so its first task stands for it
        boolean handedOver = number > 0 && (take(task) || (!state.hasRunTask && take(Thread.currentThread())));
        state.hasRunTask = true;
        if (state.taskDepth > 0) {
            state.taskDepth++;
        } else if (handedOver && state.insideDepth == 0) {
            state.taskDepth = 1;
            PostageInside.begins();
        }
    }

    /** That method returns or throws. */
    @DontInline
    public static void ends() {
        PostageRequests.ends();
        if (!follows) {
            return;
        }
        PostageThread state = PostageThreads.current().primary();
        if (state.taskDepth > 0 && --state.taskDepth == 0) {
            PostageInside.ends();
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
        } else if (follows && task != null) {
            remember(task);
        }
    }

    // the lock makes the increments atomic; volatile is for the marks, which read without it
    @SuppressWarnings("NonAtomicVolatileUpdate")
    private static void countUnfollowed(boolean coroutine) {
        Thread self = Thread.currentThread();
        try {
            LOCK.acquire();
            if (coroutine) {
                unfollowedDispatches++;
            } else {
                unfollowedTasks++;
            }
        } finally {
            if (LOCK.holder == self) {
                LOCK.holder = null;
            }
        }
    }

    private static void remember(Object task) {
        int hash = System.identityHashCode(task);
        Thread self = Thread.currentThread();
        try {
            LOCK.acquire();
            if (2 * number >= tasks.length) {
                grow();
            }
            put(task, hash);
        } finally {
            if (LOCK.holder == self) {
                LOCK.holder = null;
            }
        }
    }

    private static boolean take(Object task) {
        int hash = System.identityHashCode(task);
        Thread self = Thread.currentThread();
        try {
            LOCK.acquire();
            int place = find(task, hash);
            if (tasks[place] == null) {
                return false;
            }
            remove(place);
            return true;
        } finally {
            if (LOCK.holder == self) {
                LOCK.holder = null;
            }
        }
    }

    /** Returns the index of the task, or of the free entry where it belongs. */
    private static int find(Object task, int hash) {
        int place = hash & tasks.length - 1;
        while (tasks[place] != null && tasks[place] != task) {
            place = place + 1 & tasks.length - 1;
        }
        return place;
    }

    private static void put(Object task, int hash) {
        int place = find(task, hash);
        if (tasks[place] == null) {
            tasks[place] = task;
            number++;
        }
    }

    /** Reinserts the entries up to the next free one, since they may have been displaced by the removed task. */
    private static void remove(int place) {
        tasks[place] = null;
        number--;
        int next = place + 1 & tasks.length - 1;
        while (tasks[next] != null) {
            Object moved = tasks[next];
            tasks[next] = null;
            number--;
            put(moved, System.identityHashCode(moved));
            next = next + 1 & tasks.length - 1;
        }
    }

    private static void grow() {
        Object[] before = tasks;
        tasks = new Object[2 * before.length];
        number = 0;
        for (int i = 0; i < before.length; i++) {
            if (before[i] != null) {
                put(before[i], System.identityHashCode(before[i]));
            }
        }
    }
}
