package dev.postage.agent.boot;

import java.lang.ref.SoftReference;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.DontInline;

/**
 * A Bloom filter of addresses, which shows without a hash code that an object is not in a list. Addresses hold for one
 * <i>epoch</i>, from one garbage collection to the next, after which the owner adds its objects again. Only one thread
 * at a time may add; any may ask.
 *
 * <p>It is not used with ZGC and Shenandoah, which move objects at any time.
 */
public final class PostageAddresses {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final int BYTE_ARRAY = 8;

    /** Of {@code SoftReference.clock}, which each collection sets; 0 if objects can also move at other times. */
    public static long clockOffset;

    /** Each mark is the low byte of its epoch, so none needs clearing. */
    private final byte[] marks = new byte[1 << 17];

    final Object[] cell = new Object[1];

    /** The millisecond of the latest collection; 0 if it is unknown. */
    static long epoch() {
        return clockOffset == 0 ? 0 : UNSAFE.getLongVolatile(SoftReference.class, clockOffset);
    }

    /** Whether the next collection is sure to end the epoch. One in the same millisecond would not. */
    static boolean isUsable(long epoch) {
        return epoch != 0 && System.nanoTime() / 1_000_000 > epoch;
    }

    void add(Object object) {
        long address = of(object, cell);
        marks[hash(address, 0)] = marks[hash(address, 1)] = (byte) epoch();
    }

    /** @param filledIn the usable epoch in which all objects were added, or 0; it must be read before the address */
    boolean surelyLacks(long address, long filledIn) {
        boolean marked = mark(address, 0) == (byte) filledIn && mark(address, 1) == (byte) filledIn;
        return !marked && filledIn != 0 && filledIn == epoch();
    }

    /** A volatile read, so that the epoch is read after it. {@code loadFence} is counted Java code on newer JDKs. */
    private byte mark(long address, int which) {
        return UNSAFE.getByteVolatile(marks, (long) PostageLayout.arrayBase[BYTE_ARRAY] + hash(address, which));
    }

    /** One of two hashes with 17 bits. */
    static int hash(long address, int which) {
        return (int) ((address * (which == 0 ? 0x9E3779B97F4A7C15L : 0xC2B2AE3D27D4EB4FL)) >>> 47);
    }

    /** @param cell an array of one element that no other thread is using */
    static long of(Object object, Object[] cell) {
        try {
            cell[0] = object;
            return firstElementAsNumber(cell);
        } finally {
            cell[0] = null;
        }
    }

    /** Not inlined, so that no compiler sees a reference being read as a number. */
    @DontInline
    private static long firstElementAsNumber(Object cell) {
        long offset = PostageLayout.arrayBase[1];
        return PostageLayout.arrayShift[1] == 2 ? UNSAFE.getInt(cell, offset) : UNSAFE.getLong(cell, offset);
    }
}
