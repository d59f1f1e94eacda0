package dev.postage.agent.cache;

import java.io.IOException;
import java.util.Arrays;

/**
 * Reads from one place of the file on. Each reader has its own, so that several threads can read. From an array: a buffer of
 * the JDK is woven, and counts while it is read from.
 */
final class CacheInput {
    private final byte[] file;
    private int position;

    /** @param offset at most the length of the file */
    CacheInput(byte[] file, int offset) {
        this.file = file;
        this.position = offset;
    }

    int position() {
        return position;
    }

    int number() throws IOException {
        require(Integer.BYTES);
        int number = 0;
        for (int end = position + Integer.BYTES; position < end; position++) {
            number = (number << Byte.SIZE) | (file[position] & 0xFF);
        }
        return number;
    }

    long key() throws IOException {
        require(Long.BYTES);
        long high = number();
        return (high << Integer.SIZE) | (number() & 0xFFFFFFFFL);
    }

    String text() throws IOException {
        byte[] bytes = bytes();
        require(1);
        return StringBytes.text(bytes, file[position++]);
    }

    /** Bytes behind their length. */
    byte[] bytes() throws IOException {
        int length = number();
        require(length);
        position += length;
        return Arrays.copyOfRange(file, position - length, position);
    }

    private void require(int bytes) throws IOException {
        if (bytes < 0 || bytes > file.length - position) {
            throw new IOException("it is damaged: " + bytes + " bytes announced at " + position + ", "
                    + (file.length - position) + " left");
        }
    }
}
