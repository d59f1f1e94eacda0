package dev.postage.agent.boot;

import jdk.internal.vm.annotation.Stable;

/**
 * Lends buffers to threads and sheets. A buffer holds the counts of the {@linkplain PostageHotSlots hot slots}, in addition to
 * what the pages have. A request's counts then lie side by side, instead of on a thousand pages. Thread-safe.
 *
 * <p>A buffer is divided into blocks. Its first elements say, for each block, whether that may have any counts.
 */
public final class PostageBuffers {
    /** The number of elements of a buffer. */
    public static final int LENGTH = 1 << 14;

    static final int BLOCK_BITS = 6;

    /** The number of elements of a block. */
    public static final int BLOCK = 1 << BLOCK_BITS;

    public static final int BLOCKS = LENGTH / BLOCK;

    /**
     * Buffers take at most the heap size divided by this. A thread without a buffer counts on the pages, which is
     * slower.
     */
    private static final int HEAP_PARTS = 32;

    private static final int MOST_BUFFERS = 1024;

    private static final PostageLock LOCK = new PostageLock();

    /** The buffer of all muted threads, which is never read; null if there are no buffers. */
    static long[] scratch;

    /** The offset of a buffer's first element, in bytes. */
    @Stable
    static long base;

    /** A stack of the buffers that are not lent, with null for those that have never been. */
    private static long[][] free = {};

    private static int available;

    private PostageBuffers() {}

    static void enable() {
        base = PostageLayout.arrayBase[11];
        scratch = new long[LENGTH];
        available = (int) Math.min(MOST_BUFFERS, Runtime.getRuntime().maxMemory() / HEAP_PARTS / Long.BYTES / LENGTH);
        free = new long[available][];
    }

    /** Gives a buffer to a thread that counts on its own pages and has none, unless that would leave too few for the sheets. */
    public static void lend(PostageThread state) {
        if (available > free.length / 3) {
            state.ownBuffer = take(state);
            state.buffer = state.ownBuffer;
            state.bufferedThread = state.buffer == null ? null : state.thread;
        }
    }

    /** Gives a sheet a buffer, if it has none and one is left. The caller must be muted. */
    public static void lend(PostageSheet sheet) {
        if (available > 0 && sheet.buffer == null) {
            sheet.buffer = take(PostageThreads.current());
        }
    }

    private static long[] take(PostageThread paying) {
        long[] buffer;
        Thread self = Thread.currentThread();
        try {
            LOCK.acquire();
            if (available == 0) {
                return null;
            }
            buffer = free[--available];
        } finally {
            if (LOCK.holder == self) {
                LOCK.holder = null;
            }
        }
        return buffer == null ? allocate(paying) : buffer;
    }

    /** Returns null if the heap is full. The pool then stays smaller, because each further attempt would cost a full collection. */
    private static long[] allocate(PostageThread paying) {
        try {
            long[] buffer = new long[LENGTH];
            paying.agentBytes += PostageLayout.arrayBytes(LENGTH, 11);
            return buffer;
        } catch (OutOfMemoryError e) {
            return null;
        }
    }

    /** Takes back the buffer of a thread that has ended, once its counts have been read for the last time. */
    public static void takeBack(PostageThread state) {
        long[] buffer = state.ownBuffer;
        state.bufferedThread = null;
        state.ownBuffer = null;
        for (int place = next(buffer, 0); place < LENGTH; place = next(buffer, place)) {
            buffer[place] = 0;
        }
        release(buffer);
    }

    /** Takes back the buffer of a sheet that has been emptied. */
    public static void takeBack(PostageSheet sheet) {
        long[] buffer = sheet.buffer;
        sheet.buffer = null;
        release(buffer);
    }

    private static void release(long[] buffer) {
        if (buffer == null) {
            return;
        }
        Thread self = Thread.currentThread();
        try {
            LOCK.acquire();
            free[available++] = buffer;
        } finally {
            if (LOCK.holder == self) {
                LOCK.holder = null;
            }
        }
    }

    /** Empties a sheet's buffer into its pages. No thread may be counting on it. */
    static void flush(PostageSheet sheet) {
        for (int place = next(sheet.buffer, 0); place < LENGTH; place = next(sheet.buffer, place)) {
            sheet.addToPage(place, sheet.buffer[place]);
            sheet.buffer[place] = 0;
        }
    }

    /**
     * Returns the sum of some pages and their buffer, and changes neither. It shares the pages to which the buffer adds nothing.
     *
     * @param buffer may be null
     */
    public static long[][] sum(long[][] pages, long[] buffer) {
        int place = next(buffer, 0);
        if (place == LENGTH) {
            return pages;
        }
        // a running thread may open or close a page at any moment, and load more classes
        long[][] sum = pages.clone();
        long[][] copied = {};
        for (; place < LENGTH; place = next(buffer, place)) {
            sum = PostagePages.fitted(sum);
            copied = PostagePages.fitted(copied);
            int number = PostageHotSlots.classes[place];
            if (copied[number] == null) {
                copied[number] = sum[number] == null ? new long[PostagePages.slots(number)] : sum[number].clone();
                sum[number] = copied[number];
            }
            sum[number][PostageHotSlots.slots[place]] += buffer[place];
        }
        return sum;
    }

    /** The next place that has a count, or {@link #LENGTH}. The buffer may be null. */
    private static int next(long[] buffer, int after) {
        for (int place = after + 1; buffer != null && place < LENGTH; place++) {
            if (buffer[place / BLOCK] == 0) {
                place |= BLOCK - 1;
            } else if (buffer[place] != 0) {
                return place;
            }
        }
        return LENGTH;
    }
}
