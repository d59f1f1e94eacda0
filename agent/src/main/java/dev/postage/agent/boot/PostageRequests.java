package dev.postage.agent.boot;

/**
 * Tracks which request each thread is working for. A <i>slice</i> is a stretch of such work. It always lies within one method call: a
 * hooked method of a framework, a task that the request has handed over, or a callback that it has created.
 */
public final class PostageRequests {

    /** Whether any request has begun. Until then, tasks and callbacks are not looked up. */
    public static boolean serving;

    /** The owners of callbacks, and of the objects that stand for requests in frameworks; null unless requests are tracked. */
    public static PostageOwners owners;

    private static PostageOwners tasks;
    private static PostageRequestHooks hooks;

    private PostageRequests() {}

    /** Starts tracking requests; to be called before counting begins. */
    public static void track(PostageRequestHooks agent) {
        owners = new PostageOwners();
        tasks = new PostageOwners();
        hooks = agent;
    }

    /**
     * Called on entry to a hooked method, with its first three arguments. Missing and primitive ones are null.
     *
     * @param self null in a static method or constructor
     * @param method its class and name
     */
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

    /** A callback has been created, and belongs to the current request, if there is one. */
    public static void created(Object callback, boolean untilFinished) {
        PostageThread state = serving ? counting() : null;
        if (state != null && callback != null && takesOnWork(state)) {
            PostageThreads.silence();
            try {
                owners.put(callback, state.request(), untilFinished);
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
        state.callDepth++;
        if (serving && owners.mayContain(callback)) {
            PostageThreads.silence();
            try {
                PostageRequest owner = owners.find(callback);
                resume(state, owner == null || owner.isExpired() ? null : owner, false);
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
        state.callDepth++;
        // a virtual thread's run() is never called, so its first task stands for it
        boolean first = !state.ranTask;
        state.ranTask = true;
        if (serving
                && (first || ((forked || mayRunQueue(state)) && tasks.mayContain(task)))
                && !PostageVirtualThreads.isCarrier(state.thread)) {
            PostageThreads.silence();
            try {
                PostageRequest starter = first ? tasks.take(state.thread, null) : null;
                PostageRequest wanted = task == state.handedTask ? state.request() : null;
                resume(state, starter == null ? tasks.take(task, wanted) : starter, starter != null);
            } finally {
                PostageThreads.endSilence();
            }
        }
    }

    /** A request that calls a shared {@code Runnable} itself must not be taken for the executor to which another has submitted it. */
    private static boolean mayRunQueue(PostageThread state) {
        return state.request() == null
                || state.handing > 0
                || (state.requestSlice.wholeThread && state.request().isFinished());
    }

    private static void resume(PostageThread state, PostageRequest owner, boolean wholeThread) {
        if (owner != null && owner != state.request()) {
            hooks.resumes(state, owner, wholeThread);
        }
    }

    /** The method of a callback or task returns or throws. */
    public static void ends() {
        PostageThread state = counting();
        if (state == null) {
            return;
        }
        if (state.requestSlice != null && state.requestSlice.callDepth == state.callDepth) {
            PostageThreads.silence();
            try {
                hooks.pauses(state);
            } finally {
                PostageThreads.endSilence();
            }
        }
        state.callDepth--;
    }

    /** The thread runs an event loop or a pool's worker. So it serves everyone, even if a request has started it. */
    public static void loops() {
        PostageThread state = serving ? counting() : null;
        if (state != null && state.requestSlice != null && state.requestSlice.wholeThread) {
            state.requestSlice.disowned = true;
        }
    }

    /** The current request hands a task to another thread. */
    static void hands(PostageThread state, Object task) {
        if (takesOnWork(state)) {
            PostageThreads.silence();
            try {
                tasks.enqueue(task, state.request());
            } finally {
                PostageThreads.endSilence();
            }
        }
    }

    /** The executor has rejected that task. */
    static void rejected(PostageThread state, Object task) {
        PostageThreads.silence();
        try {
            tasks.take(task, state.request());
        } finally {
            PostageThreads.endSilence();
        }
    }

    /** What a static initialiser starts is meant for all requests. */
    private static boolean takesOnWork(PostageThread state) {
        if (state.request() == null
                || state.execution.oneTimeDepth > 0
                || state.request().isExpired()) {
            return false;
        }
        state.bytesUnknown = true;
        return true;
    }

    /** The current thread's counters; null if it is muted or requests are not tracked. */
    static PostageThread counting() {
        PostageThread state = hooks == null ? null : PostageThreads.current();
        return state == null || state.owner != null ? null : state;
    }
}
