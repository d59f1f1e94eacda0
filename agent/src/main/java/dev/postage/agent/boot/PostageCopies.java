package dev.postage.agent.boot;

/** Counts the bytes of copied array elements. A reference has the size that it takes in an array of this JVM. */
public final class PostageCopies {
    /** The index of arrays of references in {@link PostageLayout#arrayShift}. */
    private static final int REFERENCE = 1;

    private PostageCopies() {}

    /** Counts {@code length} elements of an array. */
    public static void elements(Object array, int length, long[] counts, int slot) {
        counts[slot] += (long) length << shift(array);
    }

    /** Counts all elements of a clone; nothing if it is not an array. */
    public static void cloned(Object clone, long[] counts, int slot) {
        elements(clone, length(clone), counts, slot);
    }

    /** Counts what {@code Arrays.copyOf} or {@code Arrays.copyOfRange} has copied, starting at the index {@code from}. */
    public static void range(Object[] copy, Object[] original, int from, long[] counts, int slot) {
        int available = original.length - from;
        elements(copy, available < copy.length ? available : copy.length, counts, slot);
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
