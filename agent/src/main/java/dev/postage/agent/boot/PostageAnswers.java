package dev.postage.agent.boot;

/**
 * Gives a round trip to each request that waits for it, if a thread that serves everyone reads the answer. An asynchronous client
 * writes in a task of the request, but reads on its event loop. The lists of waiters are guarded by their socket's monitor.
 */
public final class PostageAnswers {
    /** The slot of the stand-in method that counts these round trips. It runs no instructions. */
    public static final int METHOD_SLOT = 1;

    /** The slot of its round trips. */
    public static final int ROUND_TRIPS_SLOT = 2;

    private PostageAnswers() {}

    /** The current thread adds a command to a queue that another thread will write for everyone. */
    public static void queues(Object command) {
        PostageThread state = following();
        PostageRequest request = state == null || command == null ? null : state.request();
        if (request != null) {
            PostageThread muted = PostageThreads.mute();
            try {
                PostageRequests.owners.put(command, request, false);
                PostageOrigin.hands(state, command);
            } finally {
                PostageThreads.unmute(muted);
            }
        }
    }

    /** The current thread has taken that command. Until {@link #sent}, it also writes for the request that queued it. */
    public static void sends(Object command) {
        PostageThread state = following();
        if (state != null) {
            PostageThread muted = PostageThreads.mute();
            try {
                PostageRequest request = PostageRequests.owners.find(command);
                if (request != null) {
                    PostageWaiter sender = new PostageWaiter(request, PostageOrigin.take(request, command));
                    sender.next = state.waitingSenders;
                    state.waitingSenders = sender;
                }
            } finally {
                PostageThreads.unmute(muted);
            }
        }
    }

    /** It has written the commands that it took. */
    public static void sent() {
        PostageThread state = following();
        if (state != null) {
            state.waitingSenders = null;
        }
    }

    /** The current thread is about to write to a connection that the program has opened. */
    static void expects(PostageSocket socket) {
        PostageThread state = following();
        if (state == null || (state.request() == null && state.waitingSenders == null)) {
            return;
        }
        PostageThread muted = PostageThreads.mute();
        try {
            PostageRequest request = state.request();
            if (request != null) {
                add(socket, request, PostageOrigin.of(state));
            }
            for (; state.waitingSenders != null; state.waitingSenders = state.waitingSenders.next) {
                add(socket, state.waitingSenders.request, state.waitingSenders.origin);
            }
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    /** The current thread's counters; null if it is muted, or if no request has begun. */
    private static PostageThread following() {
        return PostageRequests.serving ? PostageRequests.counting() : null;
    }

    private static void add(PostageSocket socket, PostageRequest request, PostageOrigin origin) {
        synchronized (socket) {
            waiter(socket, request, origin).sinceNs = System.nanoTime();
        }
    }

    /** Finds or adds the request's entry. Drops those of requests that have gone, because some connections are never answered. */
    private static PostageWaiter waiter(PostageSocket socket, PostageRequest request, PostageOrigin origin) {
        PostageWaiter found = null;
        PostageWaiter kept = null;
        for (PostageWaiter each = socket.waiters, next; each != null; each = next) {
            next = each.next;
            if (each.request == request) {
                found = each;
            } else if (each.request.mayBeWaiting()) {
                each.next = kept;
                kept = each;
            }
        }
        found = found == null ? new PostageWaiter(request, origin) : found;
        found.next = kept;
        socket.waiters = found;
        return found;
    }

    /** The current thread has received data. Returns whether that has been counted for any request on another thread. */
    static boolean arrived(PostageSocket socket) {
        if (socket.waiters == null) {
            return false;
        }
        PostageWaiter waiter;
        synchronized (socket) {
            waiter = socket.waiters;
            socket.waiters = null;
        }
        PostageThread state = PostageRequests.counting();
        if (state == null || state.request() != null) {
            // a request that reads for itself is the one that has waited
            return false;
        }
        boolean counted = false;
        for (; waiter != null; waiter = waiter.next) {
            counted |= waiter.request.mayBeWaiting() && charge(state, waiter, socket);
        }
        return counted;
    }

    /** Counts in a slice of its own, from which rows, snapshots and call trees get it like any other work of the request. */
    private static boolean charge(PostageThread state, PostageWaiter waiter, PostageSocket socket) {
        int classNumber = PostageSocketTable.answersClass();
        if (!PostageRequests.visits(state, waiter.request)) {
            return false;
        }
        try {
            if (state.pathTracker == null) {
                PostageCounters.page(classNumber)[ROUND_TRIPS_SLOT]++;
            } else {
                if (waiter.origin != null) {
                    waiter.origin.enter(state.pathTracker);
                }
                state.pathTracker.callee(classNumber, METHOD_SLOT, ROUND_TRIPS_SLOT).counts[ROUND_TRIPS_SLOT]++;
            }
            PostageExchanges.record(socket.peerItem, 0, (System.nanoTime() - waiter.sinceNs) / 1_000);
        } finally {
            PostageRequests.endsVisit(state);
        }
        return true;
    }
}
