package dev.postage.agent.counts;

import java.util.Arrays;

/** A growing buffer for the payload of one block, reused for the next block. */
final class BlockOutput {
    private byte[] octets = new byte[1 << 12];
    private int length;

    /** Null until the first name is written. */
    private NameMask mask;

    void clear() {
        length = 0;
    }

    int length() {
        return length;
    }

    /** The octets from 0 to {@link #length()}; valid until the next change. */
    byte[] octets() {
        return octets;
    }

    void octet(int value) {
        ensure(1);
        octets[length++] = (byte) value;
    }

    /**
     * Writes a count.
     *
     * @throws IllegalArgumentException if it is negative
     */
    void number(long value) {
        if (value < 0) {
            throw new IllegalArgumentException("a counts file cannot hold the negative number " + value);
        }
        varint(value);
    }

    /** Writes an index as its distance from the one before it, and returns the index. */
    int step(int before, int index) {
        if (index <= before) {
            throw new IllegalArgumentException("indexes must ascend, but " + index + " follows " + before);
        }
        number((long) index - before);
        return index;
    }

    void signed(long value) {
        varint((value << 1) ^ (value >> 63));
    }

    /** Writes the length, then the bytes. */
    void bytes(byte[] value) {
        number(value.length);
        ensure(value.length);
        System.arraycopy(value, 0, octets, length, value.length);
        length += value.length;
    }

    void text(String value) {
        char[] units = value.toCharArray();
        int size = 0;
        for (char unit : units) {
            size += octetsOf(unit);
        }
        number(size);
        ensure(size);
        for (char unit : units) {
            unit(unit);
        }
    }

    /** Writes a text that the program may have made up at run time, without the credentials in it. */
    void name(String value) {
        if (mask == null) {
            mask = NameMask.ofThisJvm();
        }
        text(mask.apply(value));
    }

    private void varint(long value) {
        ensure(10);
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            octets[length++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        octets[length++] = (byte) rest;
    }

    private static int octetsOf(char unit) {
        if (unit < 0x80) {
            return 1;
        }
        return unit < 0x800 ? 2 : 3;
    }

    private void unit(char unit) {
        if (unit < 0x80) {
            octets[length++] = (byte) unit;
        } else if (unit < 0x800) {
            octets[length++] = (byte) (0xC0 | (unit >> 6));
            octets[length++] = (byte) (0x80 | (unit & 0x3F));
        } else {
            octets[length++] = (byte) (0xE0 | (unit >> 12));
            octets[length++] = (byte) (0x80 | ((unit >> 6) & 0x3F));
            octets[length++] = (byte) (0x80 | (unit & 0x3F));
        }
    }

    private void ensure(int more) {
        // even Math is instrumented, and this runs for each number
        if (more > octets.length - length) {
            int needed = Math.addExact(length, more);
            // int arithmetic could turn negative beyond 1 GiB
            long doubled = Math.min(2L * octets.length, Integer.MAX_VALUE - 8);
            octets = Arrays.copyOf(octets, (int) Math.max(doubled, needed));
        }
    }
}
