package dev.postage.agent.boot;

/**
 * Tells the {@linkplain PostageClock clock} how long threads with deliveries wait. A wait that reaches its limit lets the clock
 * go on by just that limit. One that ends before goes by unseen, because its length is chance, unless several together are longer
 * than {@link #SEEN}: then they are added as they were. After a wait of {@link #IDLE}, or of several that reach their limits and are as long together, as a consumer polls
 * that has no message, there is no work that time could follow.
 */
public final class PostageWaits {
    private static final long SEEN = 10 * PostageClock.MILLISECOND;
    private static final long IDLE = 100 * PostageClock.MILLISECOND;
    private static final long LONGEST = Long.MAX_VALUE / PostageClock.MILLISECOND;

    private PostageWaits() {}

    /** The current thread is about to wait for so many nanoseconds at most; 0 or less where nothing but an event ends it. */
    public static void begins(long nanoseconds) {
        PostageThread state = PostageThreads.current().primary();
        if (state.delivers || PostageDate.starts()) {
            state.waitLimit = nanoseconds;
            state.waitFrom = PostageClock.now();
            state.waitSince = PostageClock.real();
        }
    }

    /** The same in milliseconds. */
    public static void beginsMillis(long milliseconds) {
        begins((milliseconds < LONGEST ? milliseconds : LONGEST) * PostageClock.MILLISECOND);
    }

    /** The same until a time of the machine's clock, in milliseconds. */
    public static void beginsUntil(long time) {
        beginsMillis(time - System.currentTimeMillis());
    }

    /** The milliseconds of a {@code java.time.Duration}. */
    public static long millis(Object duration) {
        PostageThread state = PostageThreads.mute();
        try {
            return PostageThreads.hooks.millis(duration);
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** The wait is over. */
    public static void ends() {
        PostageThread state = PostageThreads.current().primary();
        if (state.waitSince == 0) {
            return;
        }
        long waited = PostageClock.real() - state.waitSince;
        state.waitSince = 0;
        if (!state.delivers) {
            if (state.waitLimit > 0 && waited >= state.waitLimit) {
                PostageDate.goOn(state, rounded(state.waitLimit));
            }
            if (waited >= IDLE) {
                PostageDate.catchUp(state);
            }
            return;
        }
        if (state.waitLimit > 0 && waited >= state.waitLimit) {
            PostageClock.atLeast(state.waitFrom + rounded(state.waitLimit));
            state.idled += waited;
        } else {
            endedBefore(state, waited);
        }
        if (waited >= IDLE || state.idled >= IDLE) {
            state.idled = 0;
            PostageClock.idle();
        }
    }

    private static void endedBefore(PostageThread state, long waited) {
        state.waited += waited;
        if (state.waited >= SEEN) {
            long behind = PostageClock.real() - PostageClock.now();
            long seen = behind < state.waited ? behind : state.waited;
            PostageClock.atLeast(PostageClock.now() + seen / PostageClock.MILLISECOND * PostageClock.MILLISECOND);
            state.waited = 0;
        }
    }

    /** The limit a little longer: the JDK takes off what has passed since it was asked, which is chance. */
    private static long rounded(long limit) {
        long step = PostageClock.MILLISECOND;
        while (limit < 10 * step && step > 1) {
            step /= 10;
        }
        return (limit + step - 1) / step * step;
    }

    /** The time of the machine's clock, in milliseconds, at which it is this time by the program's. */
    public static long realMillis(long time) {
        return PostageDate.isReal() ? time : later(time, System.currentTimeMillis() - PostageDate.currentTimeMillis());
    }

    /** The same {@code java.util.Date} by the machine's clock. */
    public static Object realDate(Object date) {
        return PostageDate.isReal() ? date : dateBy(date, System.currentTimeMillis() - PostageDate.currentTimeMillis());
    }

    /** The same {@code java.util.Date} by the clock of timers. */
    public static Object passingDate(Object date) {
        return PostageDate.isReal()
                ? date
                : dateBy(date, PostageDate.passingMillis() - PostageDate.currentTimeMillis());
    }

    private static Object dateBy(Object date, long ahead) {
        PostageThread state = PostageThreads.mute();
        try {
            return PostageThreads.hooks.dateBy(date, ahead);
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** The sum, or the last there is: who waits for ever names the end of time. */
    public static long later(long time, long ahead) {
        return ahead > 0 && time > Long.MAX_VALUE - ahead ? Long.MAX_VALUE : time + ahead;
    }
}
