package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;

/** Tells the meter of peak memory where messages begin and end, and when the watched one may have allocated. */
public abstract class PostagePeak {
    /** A message is a delivery. */
    public static final int DELIVERY = 1;

    /** A message is an outermost call of an {@code inside} method. */
    public static final int CALL = 2;

    /** A message is one of the {@linkplain PostageLoopFinder iterations}. */
    public static final int ITERATION = 3;

    /** Whether the meter needs to hear of allocations. */
    protected static boolean watching;

    private static PostagePeak meter;

    /** What a message is; 0 if there is no meter. */
    private static int unit;

    /** To be called just before counting begins. */
    public static void use(PostagePeak peak, int message) {
        meter = peak;
        unit = message;
    }

    /** Forgets all earlier messages, given how many there were. */
    protected abstract void restart(long messages);

    /** A message begins on the current thread. */
    protected abstract void begin();

    /** A message ends. */
    protected abstract void end();

    /** A thread has entered a method, as it does after each {@code new}, or has made an array or a copy. */
    protected abstract void check();

    static boolean isMeasuring() {
        return unit != 0;
    }

    @DontInline
    static void mayHaveAllocated() {
        if (PostageThreads.current().primaryCounters == null) {
            PostageThreads.silence();
            try {
                meter.check();
            } finally {
                PostageThreads.endSilence();
            }
        }
    }

    static void begins(int message) {
        if (message == unit) {
            PostageThread state = PostageThreads.mute();
            try {
                meter.begin();
            } finally {
                PostageThreads.unmute(state);
            }
        }
    }

    static void ends(int message) {
        if (message == unit) {
            PostageThread state = PostageThreads.mute();
            try {
                meter.end();
            } finally {
                PostageThreads.unmute(state);
            }
        }
    }

    /** Another loop is now taken for the message loop, after this iteration. */
    static void changesLoop(long iteration) {
        if (unit == ITERATION) {
            PostageThread state = PostageThreads.mute();
            try {
                meter.restart(iteration);
            } finally {
                PostageThreads.unmute(state);
            }
        }
    }
}
