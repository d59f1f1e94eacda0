package dev.postage.agent.cache;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.util.zip.CRC32;
import jdk.internal.misc.Unsafe;

/**
 * A file of the cache, copied to native memory. On the heap it would slow down every collection and bring the first one forward.
 * Reading it later would shift the program's file descriptors, and on JDK 21 make a virtual thread start another carrier. Thread-safe.
 */
final class CacheFile {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long BYTES = firstByteOffset();
    private static final int PIECE = 1 << 16;
    private static final int LARGEST = 1 << 30;

    private final long address;
    private final int length;

    /** Of all but the last bytes, where the expected one is. CRC-32 is safe to use: the JVM needed it to open the agent's jar. */
    private final CRC32 checksum = new CRC32();

    /**
     * Reads the beginning of a file.
     *
     * @param most how many bytes, at most
     * @throws IOException if the file can't be read
     */
    CacheFile(File path, int most) throws IOException {
        try (InputStream in = new FileInputStream(path)) {
            length = (int) Math.min(Math.max(0, most), path.length());
            address = UNSAFE.allocateMemory(length);
            copy(in);
        }
    }

    /** Reads a whole file. */
    CacheFile(File path) throws IOException {
        this(path, LARGEST);
    }

    /**
     * Reads {@code Unsafe.ARRAY_BYTE_BASE_OFFSET} by reflection. The constant is an {@code int} on JDK 17 and a
     * {@code long} on 25, so no class file can refer to both.
     */
    private static long firstByteOffset() {
        for (Field field : Unsafe.class.getDeclaredFields()) {
            if (field.getName().equals("ARRAY_BYTE_BASE_OFFSET")) {
                long offset = UNSAFE.staticFieldOffset(field);
                return field.getType() == int.class
                        ? UNSAFE.getInt(Unsafe.class, offset)
                        : UNSAFE.getLong(Unsafe.class, offset);
            }
        }
        throw new IllegalStateException("this JDK does not say where the elements of an array start");
    }

    private void copy(InputStream in) throws IOException {
        byte[] piece = new byte[Math.min(PIECE, length)];
        for (int start = 0; start < length; start += PIECE) {
            int size = Math.min(PIECE, length - start);
            if (in.readNBytes(piece, 0, size) < size) {
                free();
                throw new IOException("it was changed while it was being read");
            }
            UNSAFE.copyMemory(piece, BYTES, null, address + start, size);
            checksum.update(piece, 0, Math.max(0, Math.min(size, length - CacheFormat.CHECKSUM - start)));
        }
    }

    /**
     * Returns the bytes from {@code start} up to, but not including, {@code end}.
     *
     * @throws IOException if the file has no such part
     */
    byte[] bytes(int start, int end) throws IOException {
        if (start < 0 || end < start || end > length) {
            throw new IOException("it is damaged: it has " + length + " bytes, but refers to " + start + " to " + end);
        }
        byte[] bytes = new byte[end - start];
        UNSAFE.copyMemory(null, address + start, bytes, BYTES, bytes.length);
        return bytes;
    }

    /** Like {@link #bytes}, for decoding. */
    CacheInput part(int start, int end) throws IOException {
        return new CacheInput(bytes(start, end));
    }

    /**
     * Verifies the checksum with which the file ends.
     *
     * @return the offset of the checksum
     * @throws IOException if it does not match
     */
    int verify() throws IOException {
        int end = Math.max(0, length - CacheFormat.CHECKSUM);
        int expected = (int) checksum.getValue();
        int found = part(end, length).number();
        if (found != expected) {
            throw new IOException("it is damaged: its checksum is " + Integer.toHexString(found) + " instead of "
                    + Integer.toHexString(expected));
        }
        return end;
    }

    /** Releases the memory of a file that has turned out to be unusable. No other method may be called afterwards. */
    void free() {
        UNSAFE.freeMemory(address);
    }
}
