package dev.postage.codec.gmq.frame;

/**
 * The fast path for skipping nested structs in small frames. Consecutive structs, especially in a vector, usually have
 * the same shape. If the next struct has the same headers at the same distances, it is skipped as a whole by comparing
 * eight bytes at a time. A parser reuses one instance for all messages.
 */
final class AlikeStructs {
    /** So many bytes there must be for a call to be worth it. */
    static final int LEAST = 64;

    private static final byte[] NONE = {};
    private static final int WINDOW = 4096;
    /** One step looks at a small frame and a long after it. */
    private static final int STEP = 1 + FrameHeaderLayout.SMALL_LIMIT + Long.BYTES;

    private static final int FLAGS = FrameHeaderLayout.FIRST | FrameHeaderLayout.LAST;

    /** For each byte since the start of the call, whether it is a header: 0xff, else 0. */
    private byte[] headers = NONE;
    /** Where the structs began that are open. */
    private final int[] begins = new int[64];

    private int open;

    /** How many structs the last call began and did not end. */
    int open() {
        return open;
    }

    /**
     * Skips the struct that begins at an index, and those like it after it. Stops before what is not a small frame, or too deep.
     *
     * @param to the end of the input, at least {@link #LEAST} bytes further on
     * @param room how many more structs may be open
     * @return the index after what was skipped
     */
    int skip(byte[] input, int from, int to, int room) {
        if (headers.length == 0) {
            headers = new byte[WINDOW];
        }
        int end = from + Math.min(to - from, WINDOW);
        int most = Math.min(room, begins.length);
        int level = 0;
        int at = from;
        do {
            byte header = input[at];
            if ((header & FrameHeaderLayout.SMALL) == 0 || (header < 0 && level == most)) {
                break;
            }
            int size = header & FrameHeaderLayout.SMALL_LIMIT;
            mark(at - from, size);
            int next = at + 1 + size;
            int flags = header & FLAGS;
            if (flags == FrameHeaderLayout.FIRST) {
                begins[level++] = at;
            } else if (flags == FrameHeaderLayout.LAST) {
                next = skipAlike(input, from, begins[--level], next, end);
            }
            at = next;
        } while (level > 0 && at < end - STEP);
        open = level;
        return at;
    }

    private void mark(int at, int size) {
        LittleEndian.put(headers, at, 0xff);
        for (int i = Long.BYTES; i <= size; i += Long.BYTES) {
            LittleEndian.put(headers, at + i, 0);
        }
    }

    /** Skips structs with the headers of the one between two indexes, which they follow. */
    private int skipAlike(byte[] input, int from, int begin, int behind, int end) {
        int length = behind - begin;
        int at = behind;
        while (length >= Long.BYTES && at + length <= end && isAlike(input, begin, at, begin - from, length)) {
            System.arraycopy(headers, begin - from, headers, at - from, length);
            at += length;
        }
        return at;
    }

    /** The last long may overlap the one before it. */
    private boolean isAlike(byte[] input, int one, int other, int marks, int length) {
        int last = length - Long.BYTES;
        for (int i = 0; i < last; i += Long.BYTES) {
            if (differs(input, one + i, other + i, marks + i)) {
                return false;
            }
        }
        return !differs(input, one + last, other + last, marks + last);
    }

    private boolean differs(byte[] input, int one, int other, int marks) {
        long difference = LittleEndian.get(input, one) ^ LittleEndian.get(input, other);
        return (difference & LittleEndian.get(headers, marks)) != 0;
    }
}
