package dev.postage.agent.collect.process;

/**
 * A block of heap that is held back from the program, so that a JVM whose heap is full can still shut down and report
 * it.
 */
public final class HeapReserve {
    private static final byte[] NOTHING = {};
    private static final int BYTES = 1 << 18;

    private byte[] room = new byte[BYTES];

    /** Frees the block. */
    public void release() {
        if (room.length > 0) {
            room = NOTHING;
        }
    }
}
