package dev.postage.agent.collect;

/** Room on the heap that is kept from the program, so that a JVM whose heap is full can still end and say so. */
public final class HeapReserve {
    private static final byte[] NOTHING = {};
    private static final int BYTES = 1 << 18;

    private byte[] room = new byte[BYTES];

    /** Gives the room back to whoever asks for memory next. */
    public void release() {
        if (room.length > 0) {
            room = NOTHING;
        }
    }
}
