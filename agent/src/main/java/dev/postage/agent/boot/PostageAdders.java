package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;

/**
 * Keeps the JDK's striped counters, such as the size of a {@code ConcurrentHashMap}, from splitting into cells. A
 * single collision between two threads would split one for good, and change the cost of every later message. Here the
 * losing thread retries instead.
 */
public final class PostageAdders {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    private static long base;

    private PostageAdders() {}

    /** Looks up a field offset; to be called before counting begins. */
    static void begin() {
        try {
            base = UNSAFE.objectFieldOffset(Class.forName("java.util.concurrent.atomic.Striped64"), "base");
        } catch (ClassNotFoundException e) {
            throw new NoClassDefFoundError(e.getMessage());
        }
    }

    /**
     * Replaces a compare-and-set of a {@code long} field: adds {@code value - expected}, retrying until that succeeds.
     *
     * @param unsafe the receiver of the replaced call
     * @return always true
     */
    public static boolean add(Unsafe unsafe, Object owner, long field, long expected, long value) {
        long seen = expected;
        while (!UNSAFE.compareAndSetLong(owner, field, seen, seen + value - expected)) {
            seen = UNSAFE.getLongVolatile(owner, field);
        }
        return true;
    }

    /**
     * Completes an addition to the base of a {@code LongAdder}.
     *
     * @param done whether the JDK's own attempt succeeded
     */
    public static boolean addToBase(boolean done, Object adder, long added) {
        return done || add(UNSAFE, adder, base, 0, added);
    }
}
