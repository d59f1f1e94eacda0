package dev.postage.agent.boot;

/**
 * Watches the methods of the program's own code that could be handlers of a framework that the agent does not know.
 * Most of their calls are inside a request or known not to be messages, and those must cost next to nothing.
 */
public final class PostageHandlers {

    /** Whether the program is still starting, so that no call is a message. Only a program that Postage puts under load is told. */
    public static volatile boolean starting;

    /** By class number and the method's number in its class. An update replaces both arrays. */
    private static volatile PostageHandler[][] known = {};

    private PostageHandlers() {}

    /**
     * Such a method is entered; {@link #ends} follows.
     *
     * @param message its first argument; null if that is missing or primitive
     * @param task whether it has no parameters
     */
    public static void begins(Object self, Object message, String method, boolean task, int classNumber, int number) {
        PostageHandler handler = find(classNumber, number);
        PostageThread state = starting || (handler != null && !handler.accepted) ? null : PostageRequests.counting();
        if (state == null) {
            return;
        }
        if (handler != null && state.requestSlice != null && state.requestSlice.handler == handler) {
            state.requestSlice.handlerDepth++;
        } else if (isFree(state)) {
            PostageThreads.silence();
            try {
                PostageRequests.hooks.entersHandler(state, self, message, method, task, classNumber, number);
            } finally {
                PostageThreads.endSilence();
            }
        }
    }

    /** A thread that a handler has started, as on a new connection, may later receive messages of its own. */
    private static boolean isFree(PostageThread state) {
        PostageSlice slice = state.requestSlice;
        return state.currentInvocation == null
                || (state.currentInvocation == slice
                        && slice.test == null
                        && (slice.disowned
                                || (slice.wholeThread && slice.request.guessed && slice.request.isFinished())));
    }

    /** That method returns or throws. */
    public static void ends(boolean thrown, int classNumber, int number) {
        PostageHandler handler = find(classNumber, number);
        PostageThread state = handler != null && handler.accepted ? PostageRequests.counting() : null;
        if (state == null) {
            return;
        }
        if (!handler.returned) {
            handler.returned = true;
        }
        PostageSlice slice = state.requestSlice;
        if (slice != null && slice.handler == handler && slice.handlerDepth-- == 0) {
            PostageThreads.silence();
            try {
                PostageRequests.hooks.leavesHandler(state, thrown);
            } finally {
                PostageThreads.endSilence();
            }
        }
    }

    /**
     * A method is entered to which a router could dispatch a request.
     *
     * @param self null in a static method
     */
    public static void dispatched(Object self, String method, String descriptor, int classNumber, int number) {
        PostageThread state = PostageRequests.serving ? PostageRequests.counting() : null;
        PostageRequest request = state == null ? null : state.request();
        if (request == null || state.currentInvocation.oneTimeDepth > 0) {
            return;
        }
        PostageHandler handler = find(classNumber, number);
        if (handler == null || (handler.rejectedAt & (1 << request.handlersEntered)) == 0) {
            PostageThreads.silence();
            try {
                PostageRequests.hooks.dispatched(state, self, method, descriptor, classNumber, number);
            } finally {
                PostageThreads.endSilence();
            }
        }
    }

    /** Whether the current thread, which may be muted, works for a request that has entered a handler. */
    public static boolean isHandling() {
        PostageRequest request =
                PostageRequests.serving ? PostageThreads.current().primary().request() : null;
        return request != null && request.handlersEntered > 0;
    }

    /** Null if no call of the method has been examined yet. */
    public static PostageHandler find(int classNumber, int number) {
        PostageHandler[][] all = known;
        PostageHandler[] ofClass = classNumber < all.length ? all[classNumber] : null;
        return ofClass != null && number < ofClass.length ? ofClass[number] : null;
    }

    /** Records a method. One thread at a time may call this. */
    public static void add(int classNumber, int number, PostageHandler handler) {
        PostageHandler[][] all = new PostageHandler[classNumber < known.length ? known.length : classNumber + 1][];
        System.arraycopy(known, 0, all, 0, known.length);
        PostageHandler[] before = all[classNumber] == null ? new PostageHandler[0] : all[classNumber];
        all[classNumber] = new PostageHandler[number < before.length ? before.length : number + 1];
        System.arraycopy(before, 0, all[classNumber], 0, before.length);
        all[classNumber][number] = handler;
        known = all;
    }
}
