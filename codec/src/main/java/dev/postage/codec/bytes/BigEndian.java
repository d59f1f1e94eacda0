package dev.postage.codec.bytes;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Reads and writes big-endian numbers in a byte array, which must be long enough. Four-byte values are handled byte by
 * byte, because that takes fewer instructions than a {@code VarHandle}.
 */
final class BigEndian {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private BigEndian() {}

    static int i32(byte[] octets, int at) {
        return octets[at] << 24
                | (octets[at + 1] & 0xff) << 16
                | (octets[at + 2] & 0xff) << 8
                | (octets[at + 3] & 0xff);
    }

    static long i64(byte[] octets, int at) {
        return (long) LONGS.get(octets, at);
    }

    static void put32(byte[] octets, int at, int value) {
        octets[at] = (byte) (value >>> 24);
        octets[at + 1] = (byte) (value >>> 16);
        octets[at + 2] = (byte) (value >>> 8);
        octets[at + 3] = (byte) value;
    }

    static void put64(byte[] octets, int at, long value) {
        LONGS.set(octets, at, value);
    }
}
