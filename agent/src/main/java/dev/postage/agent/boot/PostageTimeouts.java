package dev.postage.agent.boot;

/**
 * The timed waits that one thread is in. A wait is counted when it ends, if it has lasted as long as it asked for and its result
 * does not say that it succeeded. Time is always real time here, because that is what a thread waits in.
 *
 * <p>Waits nest: {@code poll} calls {@code awaitNanos}, which parks for the time that remains. An inner wait that cannot end before
 * an enclosing one is a part of it, and counts nothing. One with an earlier deadline, such as a sleep in a task that
 * {@code ForkJoinTask.get} helps to run, is a wait of its own.
 */
public final class PostageTimeouts {
    private static final long MILLISECOND = 1_000_000;

    /** The limit of a wait that has yet to convert its timeout to nanoseconds. */
    private static final long UNKNOWN = Long.MIN_VALUE;

    /** The innermost wait, or the sentinel that encloses all. */
    private PostageTimeout current = new PostageTimeout(null);

    /** The wait in a native method. It is not on the stack of waits, because an interrupt would leave it there. */
    final PostageTimeout nativeWait = new PostageTimeout(null);

    /** The timer that Netty's epoll transport has set, which may outlast several calls. */
    final PostageTimeout epollTimer = new PostageTimeout(null);

    /** Whether the epoll transport's last wait was counted although a fraction of a millisecond remained. */
    boolean epollRoundedDown;

    /** Whether the thread only times the waits of virtual threads, which count those themselves. */
    private boolean ignored;

    private PostageTimeouts() {}

    /** Initialises the classes that track waits; to be called before the program starts. */
    public static void initialize() {
        var unused = new PostageTimeouts();
        PostageEpollWaits.initialize();
    }

    /** A method begins that waits for at most this many nanoseconds; 0 or less if it has no timeout. */
    public static void enters(long nanos) {
        PostageTimeouts waits = ofThread();
        PostageTimeout wait = waits.push();
        wait.limit = waits.ownLimit(nanos);
    }

    /** Like {@link #enters(long)}, for a timeout in milliseconds and further nanoseconds. */
    public static void entersMillis(long millis, int nanos) {
        enters(toNanos(millis, nanos));
    }

    /** Like {@link #enters(long)}, for a deadline in milliseconds on the machine's clock. */
    public static void entersUntil(long deadline) {
        long now = System.currentTimeMillis();
        entersMillis(deadline > now ? deadline - now : 0, 0);
        // up to a millisecond of the timeout has passed already
        ofThread().current.start -= MILLISECOND;
    }

    /** A method begins that reports its timeout later, if it has one, through {@link #converted}. */
    public static void enters() {
        ofThread().push().limit = UNKNOWN;
    }

    /** The innermost wait has converted a time to nanoseconds. The first such time is its timeout. */
    public static void converted(long nanos) {
        PostageTimeouts waits = ofThread();
        if (waits.current.limit == UNKNOWN) {
            waits.current.limit = waits.ownLimit(nanos);
        }
    }

    /** The innermost wait has got what it waited for, if the result is positive. */
    public static void result(long result) {
        if (result > 0) {
            ofThread().current.limit = 0;
        }
    }

    /** The innermost wait has got what it waited for, unless the result is null. */
    public static void result(Object result) {
        result(result == null ? 0 : 1);
    }

    /** The JDK creates an exception that reports a timeout. */
    public static void createsException() {
        ofThread().current.throwsTimeout = true;
    }

    /** The innermost wait is about to be left by an exception. */
    public static void thrown() {
        result(ofThread().current.throwsTimeout ? 0 : 1);
    }

    /**
     * The innermost wait ends. If it ran into its limit, adds that to {@code counters[microsSlot]}, in microseconds.
     *
     * @return 1 if it ran into its limit, otherwise 0
     */
    public static long leaves(long[] counters, int microsSlot) {
        PostageTimeouts waits = ofThread();
        PostageTimeout wait = waits.current;
        // the sentinel, if the thread entered the method before counting began
        if (wait.outer != null) {
            waits.current = wait.outer;
        }
        return wait.end(counters, microsSlot);
    }

    /** The thread calls a method that may be a native wait. If it is not, the waits inside it take its place. */
    public static void callsNative(long nanos) {
        PostageTimeouts waits = ofThread();
        waits.nativeWait.start = System.nanoTime();
        waits.nativeWait.limit = waits.ownLimit(nanos);
    }

    /** Like {@link #callsNative}, for a timeout in milliseconds. */
    public static void callsNativeMillis(long millis) {
        callsNative(toNanos(millis, 0));
    }

    /** Like {@link #leaves}, after that call has returned. */
    public static long nativeReturned(long[] counters, int microsSlot) {
        return ofThread().nativeWait.end(counters, microsSlot);
    }

    /** The thread is about to serve as the timer of this {@code ForkJoinPool}. */
    public static void timesPool(Object pool) {
        ofThread().ignored = PostageVirtualThreads.isScheduler(pool);
    }

    /** Saturates, because programs ask for {@code Long.MAX_VALUE} milliseconds to wait forever. */
    private static long toNanos(long millis, int nanos) {
        if (millis < 0) {
            return 0;
        }
        return millis < Long.MAX_VALUE / MILLISECOND - 1 ? millis * MILLISECOND + nanos : Long.MAX_VALUE;
    }

    private PostageTimeout push() {
        if (current.inner == null) {
            PostageThread muted = PostageThreads.mute();
            try {
                current.inner = new PostageTimeout(current);
            } finally {
                PostageThreads.unmute(muted);
            }
        }
        nativeWait.limit = 0;
        current = current.inner;
        current.limit = 0;
        current.throwsTimeout = false;
        current.start = System.nanoTime();
        return current;
    }

    /** The limit of a wait that begins now; 0 if it has none, or is a part of an enclosing wait. */
    private long ownLimit(long nanos) {
        if (nanos <= 0 || ignored) {
            return 0;
        }
        for (PostageTimeout wait = current; wait != null; wait = wait.outer) {
            if (wait.limit > 0 && nanos >= wait.limit - (System.nanoTime() - wait.start)) {
                return 0;
            }
        }
        return nanos;
    }

    static PostageTimeouts ofThread() {
        PostageThread thread = PostageThreads.current().primary();
        return thread.timedWaits == null ? create(thread) : thread.timedWaits;
    }

    private static PostageTimeouts create(PostageThread thread) {
        PostageThread muted = PostageThreads.mute();
        try {
            thread.timedWaits = new PostageTimeouts();
            thread.timedWaits.ignored = PostageVirtualThreads.isTimer(thread.thread);
            return thread.timedWaits;
        } finally {
            PostageThreads.unmute(muted);
        }
    }
}
