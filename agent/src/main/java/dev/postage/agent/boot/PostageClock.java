package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;

/**
 * Time that follows the work. A thread that handles deliveries sees it go on by a fixed step for each of them, by the waits that
 * {@link PostageWaits} tells of, and hardly at all by what it executes: so it reads the same in every run, however busy the machine
 * is. All such threads have one clock. Every other thread sees real time pass.
 *
 * <p>The clock is never ahead of real time by more than {@link #AHEAD}, because a thread that looks at it then sleeps. It falls behind
 * while deliveries take longer than their step, one after the other, and goes on by whole seconds when it is one behind, so that what is
 * less than a second stays the same; when it is ten behind where no other thread looks at the time. What the first delivery has taken,
 * which loads classes, it gets back at the next pause. Nothing here is counted.
 */
public final class PostageClock {
    /** Whether time is told by this clock; to be set before classes are woven. */
    public static boolean on;

    static final long MILLISECOND = 1_000_000;
    static final long SECOND = 1_000 * MILLISECOND;

    /** Less than looking takes, so that a loop that waits for a time does not run ahead of it. */
    private static final long LOOK = 10;

    /** Who looks more often within one delivery is waiting for a time, and sees it come as it really does. */
    private static final int LOOKS = 10_000;

    /** Messages that look at the time are so far apart: a text of it that is kept for a millisecond is made once for each. */
    private static final long DELIVERY = MILLISECOND;

    private static final long AHEAD = 10 * MILLISECOND;

    /** How far behind the clock may be where nobody can tell, and within the first delivery. */
    private static final long LONG = 10 * SECOND;

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long NOW = UNSAFE.objectFieldOffset(PostageClock.class, "now");
    private static final PostageClock WORK = new PostageClock();
    private static long origin;

    /** Nanoseconds by which the clock was behind after the first delivery, until a pause. */
    private static volatile long excused;

    /** Whether a thread without deliveries has looked at the time since the first one. */
    private static volatile boolean shared;

    /** Nanoseconds since the origin that threads with deliveries read. */
    private volatile long now;

    private PostageClock() {}

    /** Lets time begin; to be called once, before a thread asks. */
    public static void begin() {
        origin = System.nanoTime();
        PostageThreadSeeds.begin();
        PostageAdders.begin();
    }

    /** In the place of {@code System.nanoTime}. */
    public static long nanoTime() {
        return origin + look();
    }

    /** Before the first delivery of all: its thread goes on from a whole millisecond, at a date that is always the same. */
    static void firstDelivery() {
        long start = (real() / MILLISECOND + 1) * MILLISECOND;
        atLeast(start);
        PostageDate.firstDelivery(start);
    }

    /** A delivery begins on the thread. */
    static void delivery(PostageThread state) {
        state.waited /= 2;
        state.idled = 0;
        if (state.looks > 0) {
            add(DELIVERY);
            PostageDate.awaitNextMillisecond();
        }
        state.looks = 0;
        catchUp(shared ? excused : LONG);
        state.behind = real() - WORK.now;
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

    /** Nanoseconds since the origin, without a look being taken. */
    static long now() {
        return WORK.now;
    }

    /** Nanoseconds that have really passed since the origin. */
    static long real() {
        return System.nanoTime() - origin;
    }

    /** Lets the clock stand at a time at least. */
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
        if (!state.delivers) {
            shared |= !PostageDate.starts();
            state.seen = real();
            return state.seen;
        }
        // the agent's own looks would hang on what it has to do
        if (counting == state || counting.silenced) {
            look(state);
        }
        long now = WORK.now;
        return now > state.seen ? now : state.seen;
    }

    private static void look(PostageThread state) {
        add(LOOK);
        state.looks++;
        long behind = real() - WORK.now;
        if (behind < state.behind) {
            // a pause has brought it forward
            state.behind = behind;
        }
        if (behind < -AHEAD) {
            sleep(-behind);
        } else if (state.looks > LOOKS) {
            atLeast(WORK.now + behind - state.behind);
        } else if (behind - state.behind >= (PostageDeliveries.deliveries == 0 ? LONG : SECOND)) {
            // a delivery that works until a time has come
            catchUp(state.behind);
            state.behind = real() - WORK.now;
        }
    }

    /** Goes on by as many seconds as the clock is behind more than it may be. */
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
