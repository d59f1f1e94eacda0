package dev.postage.agent.collect.totals;

import java.util.Arrays;

/**
 * What each of the project's methods and each library cost in some invocations, without callees. A suite keeps one for
 * each of thousands of tests, so it is a single array of rows, sorted by key. Immutable.
 */
public final class CodeUse {
    public static final CodeUse NONE = new CodeUse(new long[0]);

    /** A row is a key, instructions, objects and bytes. */
    public static final int ROW = 4;

    private final long[] rows;

    private CodeUse(long[] rows) {
        this.rows = rows;
    }

    /** Returns a copy of the rows. */
    public long[] toArray() {
        return rows.clone();
    }

    /** @param method its index among the counted methods of the class */
    static long methodKey(int classNumber, int method) {
        return ((long) classNumber << Integer.SIZE) | method;
    }

    /** Sorts after all methods. */
    static long libraryKey(int location) {
        return methodKey(Integer.MAX_VALUE, location);
    }

    public static boolean isLibrary(long key) {
        return classNumber(key) == Integer.MAX_VALUE;
    }

    public static int classNumber(long key) {
        return (int) (key >>> Integer.SIZE);
    }

    /** The index of a method in its class, or the number of a library. */
    public static int index(long key) {
        return (int) key;
    }

    /** @param sign 1 to add the other, -1 to subtract it */
    CodeUse plus(CodeUse other, int sign) {
        if (other.rows.length == 0) {
            return this;
        }
        if (rows.length == 0 && sign > 0) {
            return other;
        }
        Builder sum = new Builder();
        int here = 0;
        int there = 0;
        while (here < rows.length || there < other.rows.length) {
            if (there == other.rows.length || (here < rows.length && rows[here] <= other.rows[there])) {
                sum.add(rows[here], rows[here + 1], rows[here + 2], rows[here + 3]);
                here += ROW;
            } else {
                long[] more = other.rows;
                sum.add(more[there], sign * more[there + 1], sign * more[there + 2], sign * more[there + 3]);
                there += ROW;
            }
        }
        return sum.build();
    }

    /** Collects rows in the order of their keys. */
    static final class Builder {
        private long[] rows = new long[16 * ROW];
        private int length;

        /** Adds to the last row if it has the same key. A row without instructions is dropped. */
        void add(long key, long instructions, long blocks, long bytes) {
            if (length == 0 || rows[length - ROW] != key) {
                rows = length == rows.length ? Arrays.copyOf(rows, 2 * length) : rows;
                rows[length] = key;
                rows[length + 1] = 0;
                rows[length + 2] = 0;
                rows[length + 3] = 0;
                length += ROW;
            }
            rows[length - 3] += instructions;
            rows[length - 2] += blocks;
            rows[length - 1] += bytes;
            length -= rows[length - 3] > 0 ? 0 : ROW;
        }

        CodeUse build() {
            return length == 0 ? NONE : new CodeUse(Arrays.copyOf(rows, length));
        }
    }
}
