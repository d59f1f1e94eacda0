package dev.postage.agent.cache;

import dev.postage.agent.instrument.InstrumentedClass;
import dev.postage.agent.sites.SiteSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Decodes a part of a cache file. Each lookup has its own instance, so threads share no position.
 * {@code ByteBuffer} is avoided because it is instrumented, and so slow.
 */
final class CacheInput {
    private final byte[] file;
    private int position;

    CacheInput(byte[] file) {
        this.file = file;
    }

    /** Reads what {@link CacheOutput#withoutSites} has written. */
    InstrumentedClass instrumentedClass(SiteSource sites) throws IOException {
        byte[] classFile = bytes();
        int numberOffset = number();
        InstrumentedClass.Extent extent = new InstrumentedClass.Extent(number(), number());
        return new InstrumentedClass(classFile, numberOffset, extent, sites, texts(), gaps());
    }

    private List<String> texts() throws IOException {
        int number = number();
        List<String> texts = number == 0 ? List.of() : new ArrayList<>();
        for (int i = 0; i < number; i++) {
            texts.add(text());
        }
        return texts;
    }

    private List<InstrumentedClass.Gap> gaps() throws IOException {
        int number = number();
        List<InstrumentedClass.Gap> gaps = number == 0 ? List.of() : new ArrayList<>();
        for (int i = 0; i < number; i++) {
            gaps.add(new InstrumentedClass.Gap(number(), text()));
        }
        return gaps;
    }

    int number() throws IOException {
        require(Integer.BYTES);
        int at = position;
        position = at + Integer.BYTES;
        return file[at] << 24 | (file[at + 1] & 0xFF) << 16 | (file[at + 2] & 0xFF) << 8 | (file[at + 3] & 0xFF);
    }

    long key() throws IOException {
        require(Long.BYTES);
        long high = number();
        return (high << Integer.SIZE) | (number() & 0xFFFFFFFFL);
    }

    String text() throws IOException {
        int length = number();
        require(length);
        position += length;
        require(1);
        return StringBytes.text(file, position - length, length, file[position++]);
    }

    /** Reads a length and that many bytes. */
    byte[] bytes() throws IOException {
        int length = number();
        require(length);
        byte[] bytes = new byte[length];
        System.arraycopy(file, position, bytes, 0, length);
        position += length;
        return bytes;
    }

    private void require(int bytes) throws IOException {
        if (bytes < 0 || bytes > file.length - position) {
            throw new IOException("it is damaged: an entry at offset " + position + " needs " + bytes
                    + " bytes, but only " + (file.length - position) + " remain");
        }
    }
}
