package dev.postage.agent.boot;

/**
 * Advances the {@linkplain PostageClock virtual clock} when a thread with deliveries waits. A wait that times out
 * advances it by exactly the timeout. A wait that ends early has a random length and is ignored, until such waits add
 * up to {@link #SEEN}; then their real length is added.
 *
 * <p>The thread counts as idle after one wait of {@link #IDLE}, or after timeouts that add up to that, as when a
 * consumer polls an empty queue. The clock then catches up with real time.
 */
public final class PostageWaits {
    private static final long SEEN = 10 * PostageClock.MILLISECOND;
    private static final long IDLE = 100 * PostageClock.MILLISECOND;
    private static final long WINDOWS_TICK = 16 * PostageClock.MILLISECOND;
    private static final long LONGEST = Long.MAX_VALUE / PostageClock.MILLISECOND;

    private PostageWaits() {}

    /** Called before a wait, with its timeout in nanoseconds; 0 or less if there is none. */
    public static void begins(long nanoseconds) {
        PostageThread state = PostageThreads.current().primary();
        if (state.hasDelivered || PostageDate.starts()) {
            state.waitTimeoutNs = nanoseconds;
            state.waitStartVirtualNs = PostageClock.now();
            state.waitStartRealNs = PostageClock.real();
        }
    }

    /** Called with a timeout in nanoseconds that {@code java.util.concurrent} is about to turn into a deadline. */
    public static void requested(long nanoseconds) {
        PostageThread state = PostageThreads.current().primary();
        state.requestedTimeoutNs = nanoseconds;
        state.timeoutRequestedAtNs = PostageClock.real();
    }

    /**
     * Like {@link #begins}, with what remains of a {@linkplain #requested requested} timeout. That depends on how long the
     * thread was held up on its way here, so the wait is backdated to the request.
     */
    public static void beginsRemainder(long nanoseconds) {
        begins(nanoseconds);
        PostageThread state = PostageThreads.current().primary();
        long spent = state.requestedTimeoutNs - nanoseconds;
        if (spent > 0 && spent <= state.waitStartRealNs - state.timeoutRequestedAtNs) {
            state.waitTimeoutNs += spent;
            state.waitStartRealNs -= spent;
        }
        state.requestedTimeoutNs = 0;
    }

    /** Like {@link #begins}, with the timeout in milliseconds. */
    public static void beginsMillis(long milliseconds) {
        begins((milliseconds < LONGEST ? milliseconds : LONGEST) * PostageClock.MILLISECOND);
    }

    /** Like {@link #begins}, with a deadline in milliseconds on the machine's clock. */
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

    /**
     * Like {@link #ends}, for a wait that has timed out if it has no events. Windows measures timeouts in ticks of up to 16 ms,
     * and may return up to a tick early, which would look like a wake-up.
     */
    public static void endsWithEvents(int events) {
        PostageThread state = PostageThreads.current().primary();
        long missing;
        do {
            missing = state.waitTimeoutNs - (PostageClock.real() - state.waitStartRealNs);
        } while (events == 0 && state.waitStartRealNs != 0 && missing > 0 && missing <= WINDOWS_TICK);
        ends();
    }

    /** The wait is over. */
    public static void ends() {
        PostageThread state = PostageThreads.current().primary();
        if (state.waitStartRealNs == 0) {
            return;
        }
        long waited = PostageClock.real() - state.waitStartRealNs;
        state.waitStartRealNs = 0;
        if (!state.hasDelivered) {
            if (state.waitTimeoutNs > 0 && waited >= state.waitTimeoutNs) {
                PostageDate.goOn(state, rounded(state.waitTimeoutNs));
            }
            if (waited >= IDLE) {
                PostageDate.catchUp(state);
            }
            return;
        }
        if (state.waitTimeoutNs > 0 && waited >= state.waitTimeoutNs) {
            PostageClock.atLeast(state.waitStartVirtualNs + rounded(state.waitTimeoutNs));
            state.timedOutWaitNs += waited;
        } else {
            endedBefore(state, waited);
        }
        if (waited >= IDLE || state.timedOutWaitNs >= IDLE) {
            state.timedOutWaitNs = 0;
            PostageClock.idle();
        }
    }

    private static void endedBefore(PostageThread state, long waited) {
        state.pendingWaitNs += waited;
        if (state.pendingWaitNs >= SEEN) {
            long behind = PostageClock.real() - PostageClock.now();
            long seen = behind < state.pendingWaitNs ? behind : state.pendingWaitNs;
            PostageClock.atLeast(PostageClock.now() + seen / PostageClock.MILLISECOND * PostageClock.MILLISECOND);
            state.pendingWaitNs = 0;
        }
    }

    /** Rounds a timeout up, because the caller may have subtracted the varying time that passed since it was requested. */
    private static long rounded(long limit) {
        long step = PostageClock.MILLISECOND;
        while (limit < 10 * step && step > 1) {
            step /= 10;
        }
        return (limit + step - 1) / step * step;
    }

    /** Converts a time in milliseconds from the program's clock to the machine's. */
    public static long realMillis(long time) {
        return PostageDate.isReal() ? time : later(time, System.currentTimeMillis() - PostageDate.currentTimeMillis());
    }

    /** Converts a {@code java.util.Date} from the program's clock to the machine's. */
    public static Object realDate(Object date) {
        return PostageDate.isReal() ? date : dateBy(date, System.currentTimeMillis() - PostageDate.currentTimeMillis());
    }

    /** Converts a {@code java.util.Date} from the program's clock to that of timers. */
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

    /** Adds an offset to a time, saturating at {@code Long.MAX_VALUE}, which programs use to wait forever. */
    public static long later(long time, long ahead) {
        return ahead > 0 && time > Long.MAX_VALUE - ahead ? Long.MAX_VALUE : time + ahead;
    }
}
