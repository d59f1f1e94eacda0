package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;

/**
 * Gives each thread its own sequence of thread-local hash codes and random seeds, derived from its name. The JDK draws
 * them from one shared sequence, so their values would depend on which thread came first. The main thread continues the
 * JDK's sequence.
 */
public final class PostageThreadSeeds {
    /** The JDK's own step, which spreads numbers over tables of any size that is a power of two. */
    private static final int STEP = 0x61c88647;

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long NAME = UNSAFE.objectFieldOffset(Thread.class, "name");
    private static final long VALUE = UNSAFE.objectFieldOffset(String.class, "value");

    /** Any odd number that fills 64 bits. */
    private static final long SEED = 0xbb67ae8584caa73bL;

    /** The length of each thread's range of hash codes; more than it will create thread-locals. */
    private static final int SEQUENCE = 1 << 12;

    private static final long HASH = UNSAFE.objectFieldOffset(ThreadLocal.class, "threadLocalHashCode");

    private static final PostageLock LOCK = new PostageLock();
    private static final int PRIME = 1_000_003;
    private static final int ORDERS = 1 << 12;

    /** How many threads there have been for each hash of a name. */
    private static int[] orders = new int[ORDERS];

    /** Whether every JVM draws different random numbers; to be set before the program starts. */
    public static boolean freshSeeds;

    private static Thread main;
    private static int first;

    private PostageThreadSeeds() {}

    /** The program is about to begin on the current thread. */
    static void begin() {
        first = UNSAFE.getInt(new ThreadLocal<Object>(), HASH);
        main = Thread.currentThread();
    }

    /** Returns the hash code for a new {@code ThreadLocal}, which decides how many probes a lookup takes. */
    public static int hashCode(int given) {
        PostageThread state = PostageThreads.current().primary();
        if (main == null) {
            return given;
        }
        int sequence = state.thread == main ? 0 : numberOf(state) * SEQUENCE;
        return first + STEP * (sequence + state.threadLocalsCreated++);
    }

    /** Returns the current thread's {@code ThreadLocalRandom} seed. */
    public static long seed(long given) {
        PostageThread state = PostageThreads.current().primary();
        return state.thread == main || main == null || freshSeeds ? given : numberOf(state) * SEED;
    }

    /** Returns the current thread's probe, which selects its cell in striped data structures; never 0. */
    public static int probe(int given) {
        PostageThread state = PostageThreads.current().primary();
        return state.thread == main || main == null ? given : numberOf(state) * STEP | 1;
    }

    private static int numberOf(PostageThread state) {
        if (state.nameSeed == 0) {
            int name = numberOf(state.thread);
            int number = name + PRIME * (next(name & ORDERS - 1) - 1);
            state.nameSeed = number == 0 ? 1 : number;
        }
        return state.nameSeed;
    }

    /** Numbers the threads whose names have this hash, from 1. */
    private static int next(int place) {
        Thread self = Thread.currentThread();
        try {
            LOCK.acquire();
            return ++orders[place];
        } finally {
            if (LOCK.holder == self) {
                LOCK.holder = null;
            }
        }
    }

    /** Hashes the thread's name without calling {@code String}, for which the program would be charged. */
    private static int numberOf(Thread thread) {
        Object name = UNSAFE.getReference(thread, NAME);
        int number = 1;
        if (name != null) {
            for (byte b : (byte[]) UNSAFE.getReference(name, VALUE)) {
                number = 31 * number + b;
            }
        }
        return number;
    }
}
