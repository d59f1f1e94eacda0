package dev.postage.agent.boot;

/** Computes the bytes of copied array elements. A reference has the size that it takes in an array of this JVM. */
public final class PostageCopies {
    /** The index of arrays of references in {@link PostageLayout#arrayShift}. */
    private static final int REFERENCE = 1;

    private PostageCopies() {}

    /** The bytes of {@code length} elements of an array. */
    public static long elements(Object array, int length) {
        return (long) length << shift(array);
    }

    /** The bytes of all elements of a clone; 0 if it is not an array. */
    public static long cloned(Object clone) {
        return elements(clone, length(clone));
    }

    /** The bytes that {@code Arrays.copyOf} or {@code Arrays.copyOfRange} has copied, starting at the index {@code from}. */
    public static long range(Object[] copy, Object[] original, int from) {
        int available = original.length - from;
        return elements(copy, available < copy.length ? available : copy.length);
    }

    /** Log2 of an element's size in bytes. The most common types come first. */
    private static int shift(Object array) {
        if (array instanceof byte[]) {
            return 0;
        }
        if (array instanceof Object[]) {
            return PostageLayout.arrayShift[REFERENCE];
        }
        if (array instanceof char[] || array instanceof short[]) {
            return 1;
        }
        if (array instanceof int[] || array instanceof float[]) {
            return 2;
        }
        return array instanceof boolean[] ? 0 : 3;
    }

    /** Avoids {@code Array.getLength}, which is a slow native call when intrinsics are disabled. */
    private static int length(Object array) {
        if (array instanceof Object[] references) {
            return references.length;
        } else if (array instanceof byte[] bytes) {
            return bytes.length;
        } else if (array instanceof char[] chars) {
            return chars.length;
        } else if (array instanceof int[] ints) {
            return ints.length;
        } else if (array instanceof long[] longs) {
            return longs.length;
        } else if (array instanceof short[] shorts) {
            return shorts.length;
        } else if (array instanceof float[] floats) {
            return floats.length;
        } else if (array instanceof double[] doubles) {
            return doubles.length;
        }
        return array instanceof boolean[] booleans ? booleans.length : 0;
    }
}
