package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;

/**
 * Tracks which request or {@linkplain PostageTest test} each thread is working for. A <i>slice</i> is a stretch of such work. It always lies within one method call: a
 * hooked method of a framework, a task that the request has handed over, or a callback that it has created.
 */
public final class PostageRequests {

    /** Whether the handlers inside a request can get rows. */
    public static boolean splitsRows;

    /** Whether any request has begun. */
    public static boolean serving;

    /** Whether any request or test has begun. Until then, tasks and callbacks are not looked up. */
    public static boolean following;

    /** The owners of callbacks, and of the objects that stand for requests in frameworks; null unless requests are tracked. */
    public static PostageOwners owners;

    static PostageRequestHooks hooks;

    private static PostageOwners tasks;
    private static PostageOwners testTasks;
    private static PostageOwners testCallbacks;

    private PostageRequests() {}

    /** Starts tracking requests; to be called before counting begins. */
    public static void track(PostageRequestHooks agent) {
        owners = new PostageOwners();
        tasks = new PostageOwners();
        testTasks = new PostageOwners();
        testCallbacks = new PostageOwners();
        hooks = agent;
    }

    /**
     * Called on entry to a hooked method, with its first three arguments. Missing and primitive ones are null.
     *
     * @param self null in a static method or constructor
     * @param method its class and name
     */
    @DontInline
    public static void enters(Object self, Object first, Object second, Object third, String method, int hook) {
        PostageThread state = counting();
        if (state != null) {
            PostageThreads.silence();
            try {
                hooks.enters(state, hook, method, self, new Object[] {first, second, third});
            } finally {
                PostageThreads.endSilence();
            }
        }
    }

    /** Called when it ends, with its result, its exception, or the object that it has constructed. */
    @DontInline
    public static void leaves(Object result, boolean thrown, int hook) {
        PostageThread state = counting();
        if (state != null) {
            PostageThreads.silence();
            try {
                hooks.leaves(state, hook, result, thrown);
            } finally {
                PostageThreads.endSilence();
            }
        }
    }

    /** A hooked method has cast an object to the type of a polled message. */
    public static void takesMessage(Object message) {
        PostageThread state = counting();
        if (state != null) {
            PostageThreads.silence();
            try {
                hooks.takesMessage(state, message);
            } finally {
                PostageThreads.endSilence();
            }
        }
    }

    /** That method is about to call {@code hasNext}, or to poll if the iterator is null. */
    public static void advances(Object iterator) {
        PostageThread state = counting();
        if (state != null) {
            PostageThreads.silence();
            try {
                hooks.advances(state, iterator);
            } finally {
                PostageThreads.endSilence();
            }
        }
    }

    /** A callback has been created, and belongs to the current request or test, if there is one. */
    public static void created(Object callback, boolean untilFinished) {
        PostageThread state = following && callback != null ? counting() : null;
        PostageRequest owner = state == null ? null : ownerOfNewWork(state);
        if (owner != null) {
            PostageThreads.silence();
            try {
                if (!(owner instanceof PostageTest test)) {
                    owners.put(callback, owner, untilFinished);
                } else if (test.ownsCallbacks) {
                    testCallbacks.put(callback, owner, true);
                }
            } finally {
                PostageThreads.endSilence();
            }
        }
    }

    /** A method of a callback begins; {@link #ends} follows. */
    public static void callbackBegins(Object callback) {
        PostageThread state = counting();
        if (state == null) {
            return;
        }
        state.trackedCallDepth++;
        if (following && (owners.mayContain(callback) || testCallbacks.mayContain(callback))) {
            PostageThreads.silence();
            try {
                PostageRequest owner = owners.find(callback);
                resume(state, owner == null || owner.isExpired() ? testCallbacks.find(callback) : owner, false);
            } finally {
                PostageThreads.endSilence();
            }
        }
    }

    /** A method begins that may be the body of a task; {@link #ends} follows. */
    static void taskBegins(Object task, boolean forked) {
        PostageThread state = counting();
        if (state == null) {
            return;
        }
        state.trackedCallDepth++;
        // a virtual thread's run() is never called, so its first task stands for it
        boolean first = !state.hasRunTask;
        state.hasRunTask = true;
        if (following
                && (first || tasks.mayContain(task) || testTasks.mayContain(task))
                && !PostageVirtualThreads.isCarrier(state.thread)) {
            PostageThreads.silence();
            try {
                PostageRequest starter = first ? starter(state.thread) : null;
                resume(state, starter == null ? submitter(state, task, forked) : starter, starter != null);
                PostageOrigin.begins(state, task);
            } finally {
                PostageThreads.endSilence();
            }
        }
    }

    private static PostageRequest starter(Thread thread) {
        PostageRequest request = tasks.take(thread, null);
        return request == null ? testTasks.take(thread, null) : request;
    }

    private static PostageRequest submitter(PostageThread state, Object task, boolean forked) {
        PostageRequest current = owner(state);
        if (current != null && task == state.taskInHandover) {
            return tasksOf(current).take(task, current);
        }
        PostageRequest request = forked || mayRunQueue(state, state.request()) ? tasks.take(task, null) : null;
        return request == null && (forked || mayRunQueue(state, current)) ? testTasks.take(task, null) : request;
    }

    /**
     * Whether the thread may be running a task from an executor's queue. A request that calls a shared {@code Runnable}
     * itself must not be taken for the executor to which another has submitted it.
     */
    private static boolean mayRunQueue(PostageThread state, PostageRequest current) {
        return current == null
                || current.guessed
                || state.handoverDepth > 0
                || (state.requestSlice != null && state.requestSlice.wholeThread && current.isFinished());
    }

    private static void resume(PostageThread state, PostageRequest owner, boolean wholeThread) {
        if (owner != null && owner != owner(state) && !(owner instanceof PostageTest && state.request() != null)) {
            hooks.resumes(state, owner, wholeThread);
        }
    }

    /** The method of a callback or task returns or throws. */
    public static void ends() {
        PostageThread state = counting();
        if (state == null) {
            return;
        }
        if (state.requestSlice != null && state.requestSlice.callDepth == state.trackedCallDepth) {
            PostageThreads.silence();
            try {
                hooks.pauses(state);
            } finally {
                PostageThreads.endSilence();
            }
        }
        state.trackedCallDepth--;
    }

    /** Has the current thread count for a request until {@link #endsVisit}. Returns false if that has failed. */
    static boolean visits(PostageThread state, PostageRequest request) {
        PostageThreads.silence();
        try {
            PostageSlice before = state.requestSlice;
            hooks.resumes(state, request, false);
            return state.requestSlice != before;
        } finally {
            PostageThreads.endSilence();
        }
    }

    /** Undoes {@link #visits}. */
    static void endsVisit(PostageThread state) {
        PostageThreads.silence();
        try {
            hooks.pauses(state);
        } finally {
            PostageThreads.endSilence();
        }
    }

    /** The thread runs an event loop or a pool's worker. So it serves everyone, even if a request has started it. */
    public static void loops() {
        PostageThread state = following ? counting() : null;
        if (state != null && state.requestSlice != null && state.requestSlice.wholeThread) {
            state.requestSlice.disowned = true;
        }
    }

    /** The current request or test hands a task to another thread. */
    static void hands(PostageThread state, Object task) {
        PostageRequest owner = ownerOfNewWork(state);
        if (owner != null) {
            PostageThreads.silence();
            try {
                tasksOf(owner).enqueue(task, owner);
                PostageOrigin.hands(state, task);
            } finally {
                PostageThreads.endSilence();
            }
        }
    }

    /** The executor has rejected that task. */
    static void rejected(PostageThread state, Object task) {
        PostageThreads.silence();
        try {
            forget(state, task);
        } finally {
            PostageThreads.endSilence();
        }
    }

    /** A task that the current thread is handing over will never run. The thread must be muted. */
    public static void forget(PostageThread state, Object task) {
        PostageRequest owner = owner(state);
        if (owner != null) {
            tasksOf(owner).take(task, owner);
        }
    }

    private static PostageOwners tasksOf(PostageRequest owner) {
        return owner instanceof PostageTest ? testTasks : tasks;
    }

    /** The request or else the test that a thread is working for; null if there is neither. */
    static PostageRequest owner(PostageThread state) {
        PostageRequest request = state.request();
        return request == null ? PostageTest.of(state) : request;
    }

    /**
     * The request that owns work which a thread starts now. Null if there is none: work that a static initialiser
     * starts is shared by everyone, and so is work that continues after a test.
     */
    private static PostageRequest ownerOfNewWork(PostageThread state) {
        PostageRequest owner = owner(state);
        if (owner == null || state.currentInvocation.oneTimeDepth > 0 || owner.isExpired()) {
            return null;
        }
        state.allocatedBytesUnknown = true;
        if (owner instanceof PostageTest test) {
            test.handedOver = true;
            return test.isFinished() ? null : test;
        }
        return owner;
    }

    /** The current thread's counters; null if it is muted or requests are not tracked. */
    static PostageThread counting() {
        PostageThread state = hooks == null ? null : PostageThreads.current();
        return state == null || state.primaryCounters != null ? null : state;
    }
}
