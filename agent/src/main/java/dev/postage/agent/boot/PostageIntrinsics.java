package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;

/**
 * Computes how many bytes of its input an intrinsic had to look at, after it has returned. If its result does not say where it
 * stopped, the input is read again. A {@code width} is the size of an element in bytes.
 */
public final class PostageIntrinsics {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    /** The index of byte arrays in {@link PostageLayout#arrayBase}. */
    private static final int BYTE = 8;

    private PostageIntrinsics() {}

    /** The bytes of the elements from {@code from} up to {@code to}. */
    public static long range(int from, int to, int width) {
        return to > from ? ((long) to - from) * width : 0;
    }

    /** The bytes of elements whose type is given as in the {@code newarray} instruction. */
    public static long elements(int length, int type) {
        return range(0, length, 1 << PostageLayout.arrayShift[type]);
    }

    /** The bytes up to the end of the match, or the whole range if {@code found} is negative. */
    public static long searched(int found, int from, int to, int matchLength, int width) {
        return range(from, found < 0 ? to : found + matchLength, width);
    }

    /** The bytes that a search of a whole string has examined. */
    public static long searched(int found, byte[] text, int width, byte[] wanted, int wantedWidth) {
        int length = text.length / width;
        int matchLength = wanted.length / wantedWidth;
        return matchLength > length ? 0 : searched(found, 0, length, matchLength, width);
    }

    /** Counts whole words, because only compiled code finds a difference in the last few bytes. */
    public static long comparedMemory(int found, int length) {
        return found < 0 || (found | 7) >= length ? length : (found | 7) + 1;
    }

    /** Ignores whether two strings share their array, which may be the garbage collector's doing. */
    public static long equalStrings(boolean equal, byte[] one, byte[] other) {
        if (equal) {
            return one.length;
        }
        return one.length == other.length ? compared(one, other, 1) : 0;
    }

    /** The bytes up to and including the first difference; 0 if the references or the lengths decide. */
    public static long equalArrays(boolean equal, byte[] one, byte[] other) {
        return one == other || one == null || other == null ? 0 : equalStrings(equal, one, other);
    }

    /** The bytes that a comparison of two character arrays has examined. */
    public static long equalArrays(boolean equal, char[] one, char[] other) {
        if (one == other || one == null || other == null || one.length != other.length) {
            return 0;
        }
        for (int i = 0; !equal && i < one.length; i++) {
            if (one[i] != other[i]) {
                return 2L * (i + 1);
            }
        }
        return 2L * one.length;
    }

    /** The bytes up to and including the first character that differs, in two strings of the same width. */
    public static long compared(byte[] one, byte[] other, int width) {
        int length = one.length < other.length ? one.length : other.length;
        for (int i = 0; i < length; i++) {
            if (one[i] != other[i]) {
                return (i & -width) + (long) width;
            }
        }
        return length;
    }

    /** The bytes that a comparison of two strings of different widths has examined in the narrow one. */
    public static long comparedMixed(byte[] latin1, byte[] utf16) {
        int length = latin1.length < utf16.length / 2 ? latin1.length : utf16.length / 2;
        for (int i = 0; i < length; i++) {
            if ((latin1[i] & 0xff) != UNSAFE.getChar(utf16, PostageLayout.arrayBase[BYTE] + 2L * i)) {
                return i + 1L;
            }
        }
        return length;
    }

    /** The bytes up to and including the first that is not ASCII. */
    public static long ascii(boolean hasOthers, byte[] bytes, int from, int length) {
        for (int i = 0; hasOthers && i < length; i++) {
            if (bytes[from + i] < 0) {
                return i + 1L;
            }
        }
        return range(0, length, 1);
    }

    /**
     * The bytes up to and including the first that is not ASCII, given a number of leading ASCII bytes that compiled
     * code may understate.
     */
    public static long ascii(int leading, byte[] bytes, int from, int length) {
        return ascii(leading != length, bytes, from, length);
    }

    /** Long multiplication reads one number once for each word of the other. */
    public static long multiplied(int words, int otherWords) {
        return (long) words * otherWords * Integer.BYTES;
    }

    /** A modular power squares a number as long as the modulus once for each bit of the exponent. */
    public static long raised(int[] exponent, int[] modulus) {
        long bits = 0;
        for (int top = exponent.length == 0 ? 0 : exponent[0]; top != 0; top >>>= 1) {
            bits++;
        }
        return (bits + range(1, exponent.length, Integer.SIZE)) * multiplied(modulus.length, modulus.length);
    }
}
