package dev.postage.agent.instrument.classfile;

import java.util.Arrays;

/**
 * A bit set of bytecode offsets. The JDK's collections are instrumented, and so slow, and instrumenting takes most of a
 * measured program's startup time.
 */
public final class OffsetSet {
    private static final long[] NONE = {};

    private long[] bits = NONE;

    public void add(int offset) {
        int word = offset >> 6;
        if (word >= bits.length) {
            bits = Arrays.copyOf(bits, Math.max(word + 1, 2 * bits.length));
        }
        bits[word] |= 1L << offset;
    }

    public boolean contains(int offset) {
        int word = offset >> 6;
        return word < bits.length && (bits[word] & 1L << offset) != 0;
    }

    /** Offsets are never removed, so the array is empty exactly if the set is. */
    public boolean isEmpty() {
        return bits.length == 0;
    }

    public int size() {
        int size = 0;
        for (long word : bits) {
            size += Long.bitCount(word);
        }
        return size;
    }
}
