package dev.postage.codec.gmq.frame;

/** Unsigned integers in groups of seven bits, most significant group first; 0x80 in all but the last. */
final class Vlq {
    /** The most bytes a value below 2^64 takes. */
    static final int MAX_LENGTH = 10;

    /** See {@link #putAmongOthers}. */
    static final int SPOILT = 3;

    private Vlq() {}

    /** How many bytes the unsigned value takes, 1 to 10. */
    static int length(long value) {
        // times 37 / 256 is by 7 for numbers this small
        return ((70 - Long.numberOfLeadingZeros(value | 1)) * 37) >>> 8;
    }

    /**
     * Writes the unsigned value; there must be room.
     *
     * @return the index after it
     */
    static int put(byte[] to, int at, long value) {
        if (value >>> 14 == 0) {
            return putSmall(to, at, (int) value);
        }
        return value >>> 28 == 0 ? putMedium(to, at, (int) value) : putLarge(to, at, value);
    }

    /** The same of one below 2^28, without a branch. It spoils up to {@link #SPOILT} following bytes, which others have to follow. */
    static int putAmongOthers(byte[] to, int at, int value) {
        int unused = ((Integer.numberOfLeadingZeros(value | 1) - 4) * 37) >>> 8;
        int halves = (value & 0x3fff) | ((value & 0xfffc000) << 2);
        int groups = (halves + (halves & 0x3f803f80)) | 0x80808000;
        LittleEndian.putInt(to, at, Integer.reverseBytes(groups << (unused * Byte.SIZE)));
        return at + Integer.BYTES - unused;
    }

    /** The same of one below 2^14. */
    static int putSmall(byte[] to, int at, int value) {
        if (value < 1 << 7) {
            to[at] = (byte) value;
            return at + 1;
        }
        to[at] = (byte) (value >>> 7 | 0x80);
        to[at + 1] = (byte) (value & 0x7f);
        return at + 2;
    }

    /** The same of one from 2^14 and below 2^28. */
    static int putMedium(byte[] to, int at, int value) {
        int i = at;
        if (value >= 1 << 21) {
            to[i++] = (byte) (value >>> 21 | 0x80);
        }
        // the last one first: bounds are checked at both ends, and not between them
        to[i + 2] = (byte) (value & 0x7f);
        to[i] = (byte) (value >>> 14 | 0x80);
        to[i + 1] = (byte) (value >>> 7 | 0x80);
        return i + 3;
    }

    /** The same of one from 2^28. */
    static int putLarge(byte[] to, int at, long value) {
        int i = at;
        if (value >>> 35 != 0) {
            i = value >>> 42 == 0 ? i : putMost(to, i, value);
            to[i++] = (byte) (value >>> 35 | 0x80);
        }
        to[i + 4] = (byte) (value & 0x7f);
        to[i] = (byte) (value >>> 28 | 0x80);
        to[i + 1] = (byte) (value >>> 21 | 0x80);
        to[i + 2] = (byte) (value >>> 14 | 0x80);
        to[i + 3] = (byte) (value >>> 7 | 0x80);
        return i + 5;
    }

    /** The one to four groups before the last six. */
    private static int putMost(byte[] to, int at, long value) {
        int i = at;
        if (value < 0) {
            to[i++] = (byte) 0x81;
        }
        if (value >>> 56 != 0) {
            to[i++] = (byte) (value >>> 56 | 0x80);
        }
        if (value >>> 49 != 0) {
            to[i++] = (byte) (value >>> 49 | 0x80);
        }
        to[i] = (byte) (value >>> 42 | 0x80);
        return i + 1;
    }

    /** The unsigned value a signed one is written as: 0, -1, 1, -2 become 0, 1, 2, 3. */
    static long zigzag(long value) {
        return (value << 1) ^ (value >> 63);
    }

    static long unzigzag(long value) {
        return (value >>> 1) ^ -(value & 1);
    }
}
