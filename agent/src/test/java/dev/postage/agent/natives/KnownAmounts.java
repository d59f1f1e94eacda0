package dev.postage.agent.natives;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.Adler32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import java.util.zip.Deflater;

/** Work that the estimate of time prices by its amount, which can be read from the source. */
final class KnownAmounts {
    private static final byte[] INPUT = new byte[1000];
    private static final byte[] OUTPUT = new byte[2000];
    private static final AtomicInteger NUMBER = new AtomicInteger();

    private KnownAmounts() {}

    static long all() {
        return deflate(0, 100)
                + deflate(1, 20)
                + deflate(3, 200)
                + deflate(4, 30)
                + deflate(9, 300)
                + checksum(new Adler32(), 70)
                + checksum(new CRC32C(), 90)
                + ByteBuffer.allocateDirect(333).capacity()
                + functions()
                + fences();
    }

    private static int deflate(int level, int bytes) {
        Deflater deflater = new Deflater(level);
        deflater.setInput(INPUT, 5, bytes);
        deflater.finish();
        int length = deflater.deflate(OUTPUT);
        deflater.end();
        return length;
    }

    private static long checksum(Checksum checksum, int bytes) {
        checksum.update(INPUT, 3, bytes);
        return checksum.getValue();
    }

    private static long functions() {
        return (long) (Math.log(INPUT.length) + Math.pow(INPUT.length, 0.5) + Math.sqrt(INPUT.length));
    }

    /** One atomic operation, and a write that needs no fence. */
    private static long fences() {
        NUMBER.lazySet(1);
        return NUMBER.compareAndSet(1, 2) ? 1 : 0;
    }
}
