package dev.postage.agent.cache;

/**
 * Garbage that stands in for the garbage of instrumenting, so that a JVM collects at the same points with and without
 * a cache.
 *
 * <p>A collection matters because it clears weak references, which changes what the program does next.
 */
final class Ballast {
    /** Small, so that little of a thread's allocation buffer is left unused. */
    private static final int PIECE_BYTES = 1 << 10;

    /** The size of an empty array. */
    private static final int HEADER_BYTES = 16;

    /** Keeps a compiler from removing the allocations. */
    @SuppressWarnings("UnusedVariable") // writing it is all that matters
    private static volatile byte[] last = {};

    private Ballast() {}

    /** Allocates about this many bytes; nothing if the number is negative. */
    static void allocate(long bytes) {
        for (long left = bytes; left >= HEADER_BYTES; left -= PIECE_BYTES) {
            last = new byte[(int) Math.min(left, PIECE_BYTES) - HEADER_BYTES];
        }
        last = null;
    }
}
