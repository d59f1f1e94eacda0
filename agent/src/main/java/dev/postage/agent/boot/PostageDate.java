package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;
import jdk.internal.misc.VM;

/**
 * The date in a JVM with the virtual clock. Each JVM has one date for all its classes, either real or fixed. Whichever
 * comes first decides: a contact with the outside world makes it real, and reading it makes it fixed.
 *
 * <p>The fixed date is the same in every run, both at startup and at the first delivery, so whatever the program
 * derives from it costs the same too. During startup it stands still for each thread, except while that thread waits.
 * From the first delivery on, it follows the {@linkplain PostageClock virtual clock}.
 *
 * <p>The real date is the machine's, without lag, because other processes compare it with theirs.
 */
public final class PostageDate {
    /**
     * 2026-10-20T10:10:10Z, in nanoseconds since 1970. Each field keeps two digits for a while, so formatting costs the
     * same.
     */
    private static final long START = 1_792_491_010L * PostageClock.SECOND;

    /** The time from {@link #START} to the first delivery, unless the program has waited longer. */
    private static final long FIRST_DELIVERY = PostageClock.SECOND;

    /** If startup takes longer than this, the date catches up with real elapsed time. */
    private static final long LONGEST_START = 30 * PostageClock.SECOND;

    private static final long LOOK = 10;

    private static final int UNDECIDED = 0;
    private static final int FIXED = 1;
    private static final int REAL = 2;

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long KIND = UNSAFE.objectFieldOffset(PostageDate.class, "kind");
    private static final PostageDate DATE = new PostageDate();

    /** What the clock's nanoseconds are added to; 0 before the first delivery. */
    private static volatile long base;

    /** The furthest that any thread's date has advanced during startup, in nanoseconds. */
    private static volatile long latest;

    /** The real date that a thread with deliveries read last, in milliseconds since 1970. */
    private static volatile long lastReadMs;

    /** Whether the date is fixed or real. While the agent itself starts, it reads the real date and decides nothing. */
    private volatile int kind = REAL;

    private PostageDate() {}

    /**
     * To be called once, just before the program starts.
     *
     * @param real whether the program is already known to need the real date
     */
    public static void begin(boolean real) {
        DATE.kind = real ? REAL : UNDECIDED;
    }

    /** Makes the date real, unless the program has read the fixed one; returns whether it is real now. */
    public static boolean tryReal() {
        return decide(REAL) == REAL;
    }

    /** Makes the date real even though the program has read the fixed one. */
    public static void jumpToReal() {
        DATE.kind = REAL;
    }

    /** Whether the date is real. If that was undecided, it is fixed from now on. */
    static boolean isReal() {
        return decide(FIXED) == REAL;
    }

    private static int decide(int wanted) {
        if (DATE.kind == UNDECIDED) {
            UNSAFE.compareAndSetInt(DATE, KIND, UNDECIDED, wanted);
        }
        return DATE.kind;
    }

    /**
     * Waits until the real date differs from the one that the previous delivery read, which takes a millisecond at most. Loggers
     * format each millisecond once: without this wait, how often they do would depend on the machine's speed.
     */
    static void awaitNextMillisecond() {
        long lastMs = lastReadMs;
        long deadline = System.nanoTime() + PostageClock.MILLISECOND;
        while (System.currentTimeMillis() == lastMs && System.nanoTime() - deadline <= 0) {
            // sleeping is instrumented code, and would overshoot
        }
    }

    /** Whether the program is still starting up, that is, no delivery has begun. */
    static boolean starts() {
        return base == 0;
    }

    /** The first delivery is about to begin at this time of the clock. */
    static void firstDelivery(long time) {
        long waited = (latest / PostageClock.SECOND + 1) * PostageClock.SECOND;
        base = START + (waited > FIRST_DELIVERY ? waited : FIRST_DELIVERY) - time;
    }

    /** Replaces {@code System.currentTimeMillis}. */
    public static long currentTimeMillis() {
        PostageContacts.readsDate();
        return isReal() ? realMillis() : fixedDate() / PostageClock.MILLISECOND;
    }

    private static long realMillis() {
        if (starts()) {
            return System.currentTimeMillis();
        }
        // elapsed time moves on as it does when the fixed date is read
        PostageClock.look();
        long nowMs = System.currentTimeMillis();
        if (PostageThreads.current().primary().hasDelivered) {
            lastReadMs = nowMs;
        }
        return nowMs;
    }

    /** The current thread's fixed date, in nanoseconds since 1970. */
    private static long fixedDate() {
        PostageThread state = PostageThreads.current().primary();
        if (state.readsDateForTimer) {
            return START + PostageClock.real();
        }
        if (!starts()) {
            long own = PostageClock.look();
            return base + (state.readsDateForDeadline ? PostageClock.real() : own);
        }
        if (PostageClock.real() - state.startupDateAdvanceNs >= LONGEST_START) {
            catchUp(state);
        }
        goOn(state, LOOK);
        return START + state.startupDateAdvanceNs;
    }

    /** Advances a thread's date during startup. */
    static void goOn(PostageThread state, long nanoseconds) {
        state.startupDateAdvanceNs += nanoseconds;
        if (state.startupDateAdvanceNs > latest) {
            latest = state.startupDateAdvanceNs;
        }
    }

    /** Advances a thread's date during startup towards real elapsed time, by whole seconds. */
    static void catchUp(PostageThread state) {
        long behind = PostageClock.real() - state.startupDateAdvanceNs;
        if (behind >= PostageClock.SECOND) {
            goOn(state, behind / PostageClock.SECOND * PostageClock.SECOND);
        }
    }

    /** Replaces {@code currentTimeMillis} in timers and deadlines: the start date plus real elapsed time. */
    public static long passingMillis() {
        return isReal() ? System.currentTimeMillis() : (START + PostageClock.real()) / PostageClock.MILLISECOND;
    }

    /**
     * Replaces {@code VM.getNanoTimeAdjustment}.
     *
     * @return the nanoseconds since {@code seconds} after 1970
     */
    public static long nanoTimeAdjustment(long seconds) {
        PostageContacts.readsDate();
        if (isReal()) {
            realMillis();
            return VM.getNanoTimeAdjustment(seconds);
        }
        return fixedDate() - seconds * PostageClock.SECOND;
    }

    /** The current thread is about to read the date for a timer, which serves all threads. */
    public static void asksPassing() {
        PostageThreads.current().primary().readsDateForTimer = true;
    }

    /**
     * The current thread is about to read the date for a deadline that another thread will wait for. It gets that thread's date:
     * by its own lagging one, the deadline would have passed already.
     */
    public static void asksForDeadline() {
        PostageThreads.current().primary().readsDateForDeadline = true;
    }

    /** The current thread has finished reading the date for a timer or a deadline. */
    public static void asked() {
        PostageThread state = PostageThreads.current().primary();
        state.readsDateForTimer = false;
        state.readsDateForDeadline = false;
    }
}
