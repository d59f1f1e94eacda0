package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;

/**
 * The virtual clock. For threads that handle deliveries, it advances by a fixed step per delivery and by the
 * {@linkplain PostageWaits waits} that they make, but hardly at all with execution time. It therefore reads the same in
 * every run, however busy the machine is. These threads share one clock; all others see real time. Nothing here is
 * counted.
 *
 * <p>The clock never leads real time by more than {@link #AHEAD}, because a thread that reads it then sleeps. It lags
 * if deliveries take longer than their step. Once the lag reaches a second (ten if no other thread reads the time), it
 * catches up by whole seconds, so that fractions of a second stay the same. The lag from the first delivery, which
 * loads classes, is only made up at the next pause.
 */
public final class PostageClock {
    /** Whether the virtual clock is used; to be set before classes are instrumented. */
    public static boolean on;

    static final long MILLISECOND = 1_000_000;
    static final long SECOND = 1_000 * MILLISECOND;

    /** Nanoseconds added per read. A real read takes longer, so a busy-wait loop can't run ahead of real time. */
    private static final long LOOK = 10;

    /** A thread that reads the clock more often in one delivery is busy-waiting, and sees real time pass. */
    private static final int LOOKS = 10_000;

    /**
     * The step between deliveries that read the clock. A timestamp that is cached per millisecond is formatted once for
     * each.
     */
    private static final long DELIVERY = MILLISECOND;

    private static final long AHEAD = 10 * MILLISECOND;

    /** The lag allowed during the first delivery, and while no other thread reads the time. */
    private static final long LONG = 10 * SECOND;

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long NOW = UNSAFE.objectFieldOffset(PostageClock.class, "now");
    private static final PostageClock WORK = new PostageClock();
    private static long origin;

    /** The lag after the first delivery in nanoseconds, which is tolerated until the next pause. */
    private static volatile long excused;

    /** Whether a thread without deliveries has read the time since the first delivery. */
    private static volatile boolean shared;

    /** Nanoseconds since the origin that threads with deliveries read. */
    private volatile long now;

    private PostageClock() {}

    /** Starts the clock; to be called once, before any thread reads it. */
    public static void begin() {
        origin = System.nanoTime();
        PostageThreadSeeds.begin();
        PostageAdders.begin();
    }

    /** Replaces {@code System.nanoTime}. */
    public static long nanoTime() {
        return origin + look();
    }

    /** Moves the clock to a whole millisecond before the first delivery, whose date is always the same. */
    static void firstDelivery() {
        long start = (real() / MILLISECOND + 1) * MILLISECOND;
        atLeast(start);
        PostageDate.firstDelivery(start);
    }

    /** A delivery begins on the thread. */
    static void delivery(PostageThread state) {
        state.pendingWaitNs /= 2;
        state.timedOutWaitNs = 0;
        if (state.clockReadsInDelivery > 0) {
            add(DELIVERY);
            PostageDate.awaitNextMillisecond();
        }
        state.clockReadsInDelivery = 0;
        catchUp(shared ? excused : LONG);
        state.clockLagNs = real() - WORK.now;
    }

    /** The first delivery of all has ended. */
    static void firstDelivered() {
        long behind = real() - WORK.now;
        excused = behind < LONG ? behind : 0;
    }

    /** A thread with deliveries has had nothing to do. */
    static void idle() {
        excused = 0;
        catchUp(0);
    }

    /** Returns the nanoseconds since the origin, without advancing the clock. */
    static long now() {
        return WORK.now;
    }

    /** Nanoseconds that have really passed since the origin. */
    static long real() {
        return System.nanoTime() - origin;
    }

    /** Advances the clock to the given time, unless it is already past it. */
    static void atLeast(long time) {
        long seen = WORK.now;
        while (seen < time && !raise(seen, time)) {
            seen = WORK.now;
        }
    }

    /** The present time of the current thread, in nanoseconds since the origin. */
    static long look() {
        PostageThread counting = PostageThreads.current();
        PostageThread state = counting.primary();
        if (!state.hasDelivered) {
            shared |= !PostageDate.starts();
            state.lastStartupClockNs = real();
            return state.lastStartupClockNs;
        }
        // the agent's own reads must not advance the clock, since their number varies
        if (counting == state || counting.inUncountedMethod) {
            look(state);
        }
        long now = WORK.now;
        return now > state.lastStartupClockNs ? now : state.lastStartupClockNs;
    }

    private static void look(PostageThread state) {
        add(LOOK);
        state.clockReadsInDelivery++;
        long behind = real() - WORK.now;
        if (behind < state.clockLagNs || state.clockReadsInDelivery == LOOKS) {
            // a pause has reduced the lag, or busy-waiting begins, whose deadline the time before must not bring closer
            state.clockLagNs = behind;
        }
        if (behind < -AHEAD) {
            sleep(-behind);
        } else if (state.clockReadsInDelivery > LOOKS) {
            atLeast(WORK.now + behind - state.clockLagNs);
        } else if (behind - state.clockLagNs >= (PostageDeliveries.deliveries == 0 ? LONG : SECOND)) {
            // a delivery that works until a time has come
            catchUp(state.clockLagNs);
            state.clockLagNs = real() - WORK.now;
        }
    }

    /** Advances the clock by the whole seconds of lag beyond the allowed amount. */
    private static void catchUp(long allowed) {
        long seen = WORK.now;
        long behind = real() - seen - allowed;
        if (behind >= SECOND) {
            raise(seen, seen + behind / SECOND * SECOND);
        }
    }

    private static void add(long nanoseconds) {
        long seen = WORK.now;
        while (!raise(seen, seen + nanoseconds)) {
            seen = WORK.now;
        }
    }

    private static boolean raise(long from, long to) {
        return UNSAFE.compareAndSetLong(WORK, NOW, from, to);
    }

    private static void sleep(long nanoseconds) {
        PostageThread state = PostageThreads.mute();
        try {
            Thread.sleep(nanoseconds / MILLISECOND);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            PostageThreads.unmute(state);
        }
    }
}
