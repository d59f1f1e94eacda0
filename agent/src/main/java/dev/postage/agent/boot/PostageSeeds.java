package dev.postage.agent.boot;

/**
 * The random numbers of the option {@code seeds=fixed}, which start afresh from the name of each test. The main code
 * has its own sequence, so that drawing more there does not change the test's data. Threads without tests share theirs.
 */
public final class PostageSeeds {
    /** In the spare Gaussian of a {@code Random}, this says that the program did not choose its seed. */
    private static final double UNSEEDED = Double.MAX_VALUE;

    /** To be set before counting begins. */
    public static boolean on;

    /** The step of SplitMix64. */
    private static final long STEP = 0x9e3779b97f4a7c15L;

    private static final int TEST = 0;
    private static final int MAIN = 1;
    private static final int CONSTRUCTORS = 2;
    private static final long[] SHARED = {TEST, MAIN, CONSTRUCTORS};

    private PostageSeeds() {}

    /** The JUnit Platform starts a test or container. Its engine may draw data before it calls a test method. */
    public static void starts(Object uniqueId) {
        PostageThread state = PostageThreads.mute();
        try {
            restart(state, uniqueId.toString().hashCode());
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** The current thread, which must be muted, begins the test that this number is derived from. */
    public static void restart(PostageThread state, long test) {
        state.primary().seeds = new long[SHARED.length];
        synchronized (SHARED) {
            for (int i = 0; i < SHARED.length; i++) {
                state.primary().seeds[i] = mix(mix(test) + i);
                SHARED[i] = mix(mix(test) - i - 1);
            }
        }
    }

    /** Replaces a random number or a seed. */
    public static long number(long replaced) {
        return next(TEST);
    }

    /** Replaces the seed of a {@code Random}, which only matters once a Gaussian has overwritten {@link #UNSEEDED}. */
    public static long seed(long replaced) {
        return next(CONSTRUCTORS);
    }

    /** Replaces the result of {@code Random.next} if it is {@link #UNSEEDED}, since many tests may share it. */
    public static int bits(int drawn, double spareGaussian, int bits) {
        return spareGaussian == UNSEEDED ? (int) (number(drawn) >>> (Long.SIZE - bits)) : drawn;
    }

    private static long next(int outsideMainCode) {
        PostageThread state = PostageThreads.current();
        int sequence = state.methodMeter != null && state.methodMeter.hasMainFrames() ? MAIN : outsideMainCode;
        long[] own = state.primary().seeds;
        if (own != null) {
            return mix(own[sequence] += STEP);
        }
        synchronized (SHARED) {
            return mix(SHARED[sequence] += STEP);
        }
    }

    private static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
