package dev.postage.agent.boot;

/**
 * Counts the waits of Netty's native epoll transport. It either passes its timeout to the system call, or sets a timerfd. That timer
 * stays set while the event loop handles other events, and then ends a later call that has no timeout of its own.
 *
 * <p>The methods that return a number are like {@link PostageTimeouts#leaves}.
 */
public final class PostageEpollWaits {
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000 * MILLISECOND;

    /** Where {@code epollWait0} puts the number of events in its result. The lowest byte says whether it set the timer. */
    private static final int EVENTS_SHIFT = 32;

    private static final long TIMER_SET = 0xFF;

    private PostageEpollWaits() {}

    static void initialize() {}

    /** Before {@code epollWait0}. A timeout of 0 cancels the timer, and -1 leaves it as it is. */
    public static void waits(int seconds, int nanos) {
        if (seconds < 0) {
            waitsMillis(-1);
            return;
        }
        PostageTimeouts waits = PostageTimeouts.ofThread();
        long limit = seconds * SECOND + nanos;
        waits.epollTimer.start = System.nanoTime();
        waits.epollTimer.limit = waits.epollRoundedDown && limit < MILLISECOND ? 0 : limit;
        waits.epollRoundedDown = false;
    }

    /** After {@code epollWait0}, with its result. */
    public static long waited(long result, long[] counters, int microsSlot) {
        PostageTimeouts waits = PostageTimeouts.ofThread();
        PostageTimeout timer = waits.epollTimer;
        boolean timerSet = (result & TIMER_SET) != 0;
        if (!timerSet && result >> EVENTS_SHIFT != 0) {
            timer.limit = 0;
        } else if (!timerSet && timer.limit > 0 && !timer.expired()) {
            // without epoll_pwait2 the timeout is cut to milliseconds, and the next call waits for the rest
            timer.start -= MILLISECOND;
            waits.epollRoundedDown = true;
        }
        return timerFired(counters, microsSlot);
    }

    /** After an {@code epollWait0} of the older releases, which always use the timer. */
    public static long timerFired(long[] counters, int microsSlot) {
        PostageTimeout timer = PostageTimeouts.ofThread().epollTimer;
        return timer.expired() ? timer.end(counters, microsSlot) : 0;
    }

    /** Before {@code epollWait}, whose timeout is in milliseconds; -1 if there is none. */
    public static void waitsMillis(int millis) {
        PostageTimeout timer = PostageTimeouts.ofThread().epollTimer;
        if (timer.expired()) {
            // it expired while the thread was at work, so nobody waited for it
            timer.limit = 0;
        }
        PostageTimeouts.callsNativeMillis(millis);
    }

    /** After {@code epollWait}, with the number of events. */
    public static long waitedMillis(int events, long[] counters, int microsSlot) {
        return events == 0 ? PostageTimeouts.nativeReturned(counters, microsSlot) : timerFired(counters, microsSlot);
    }
}
