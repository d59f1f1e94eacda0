package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;

/**
 * Allocates the {@linkplain PostageCounters pages} of counters, and keeps each thread's array of pages large enough for
 * all classes.
 */
public final class PostagePages {
    /** Log2 of the number of consecutive slots that share a {@linkplain #marked mark}. */
    public static final int GROUP_BITS = 3;

    static final long ALL_MARKED = -1;

    /** Guards {@link #reserve}. */
    private static final Object RESERVING = new Object();

    /** The number of slots of each class, by class number; set before the class can run. */
    private static int[] slots = new int[1024];

    /** The pages of muted threads. They are shared, because they are never read. */
    private static long[][] scratchCounts = new long[1024][];

    private PostagePages() {}

    /**
     * Makes room for the counters of a class in every thread, before any code of it can run.
     *
     * @param number of the class
     * @param size its slots
     */
    public static void reserve(int number, int size) {
        synchronized (RESERVING) {
            if (number >= slots.length) {
                int[] larger = new int[number + number / 2];
                System.arraycopy(slots, 0, larger, 0, slots.length);
                widen(larger);
            }
            slots[number] = size;
            PostageHotSlots.reserve(number, size);
        }
    }

    /**
     * Enlarges the threads' arrays one at a time, so that the lock is never held for long. New threads start with the
     * larger size.
     */
    private static void widen(int[] larger) {
        scratchCounts = widened(scratchCounts, larger.length);
        slots = larger;
        PostageThread[] all = PostageThreads.all(true);
        for (int i = 0; i < all.length; i++) {
            widen(all[i]);
        }
    }

    static void widen(PostageThread state) {
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            fit(state);
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    /** Enlarges a thread's array of pages if necessary, and returns whether it was. The caller holds the lock of the tables. */
    static boolean fit(PostageThread state) {
        if (state.scratchCounters != null) {
            state.scratchCounters.counterPages = scratchCounts;
        }
        PostageThread outside = state.outsideCounters;
        if (outside != null) {
            fit(outside);
        }
        Thread self = Thread.currentThread();
        try {
            state.acquire();
            boolean narrow = state.callTree == null && state.counterPages.length < slots.length;
            if (narrow) {
                state.counterPages = fitted(state.counterPages);
            }
            return narrow;
        } finally {
            if (state.holder == self) {
                state.holder = null;
            }
        }
    }

    /** Makes the current thread count on a sheet, or on its own pages if that is null. */
    public static void use(PostageThread state, PostageSheet sheet) {
        Thread self = Thread.currentThread();
        try {
            state.acquire();
            if (state.sheet == null) {
                state.ownCounterPages = state.counterPages;
            } else {
                state.sheet.pages = state.counterPages;
            }
            state.counterPages = fitted(sheet == null ? state.ownCounterPages : sheet.pages);
            state.sheet = sheet;
            state.methodMeter =
                    sheet != null ? sheet.production.meter : state.oneTimeDepth == 0 ? state.ownMeter : null;
            state.buffer = sheet == null ? state.ownBuffer : sheet.buffer;
            state.bufferedThread = state.buffer == null ? null : state.thread;
            if (sheet != null && state.methodMeter != null) {
                state.methodMeter.pause(sheet == sheet.scaffolding);
            }
        } finally {
            if (state.holder == self) {
                state.holder = null;
            }
        }
    }

    /** The counts of a sheet that any thread has borrowed, or that thread's own if the sheet is null. Read-only. */
    public static long[][] of(PostageThread state, PostageSheet sheet) {
        return PostageBuffers.sum(pages(state, sheet), sheet == null ? state.ownBuffer : sheet.buffer);
    }

    private static long[][] pages(PostageThread state, PostageSheet sheet) {
        Thread self = Thread.currentThread();
        try {
            state.acquire();
            return sheet == state.sheet ? state.counterPages : sheet == null ? state.ownCounterPages : sheet.pages;
        } finally {
            if (state.holder == self) {
                state.holder = null;
            }
        }
    }

    /** Empties a sheet into the pages that the current thread is counting on. */
    public static void move(PostageThread state, PostageSheet sheet) {
        PostageBuffers.flush(sheet);
        for (int word = 0; word < sheet.open.length; word++) {
            int i = word * Long.SIZE;
            for (long bits = sheet.open[word]; bits != 0; bits >>>= 1, i++) {
                for (int k = 0; (bits & 1) != 0 && k < sheet.pages[i].length; k++) {
                    if (sheet.pages[i][k] != 0) {
                        long[] sum = state.counterPages[i] == null ? open(state, i) : state.counterPages[i];
                        sum[k] += sheet.pages[i][k];
                    }
                }
                if ((bits & 1) != 0) {
                    sheet.close(i);
                }
            }
        }
    }

    /** Returns the array if it has room for all classes, or else a larger copy. */
    static long[][] fitted(long[][] pages) {
        return pages.length < slots.length ? widened(pages, slots.length) : pages;
    }

    private static long[][] widened(long[][] pages, int length) {
        long[][] larger = new long[length][];
        System.arraycopy(pages, 0, larger, 0, pages.length);
        return larger;
    }

    /** How long the page of a class is. */
    public static int slots(int classNumber) {
        return slots[classNumber];
    }

    /** Empty counters for a thread. */
    static PostageThread counters(Thread thread) {
        PostageThread state = new PostageThread(thread, new long[PostageTree.on ? 0 : slots.length][]);
        state.agentBytes = PostageThreads.stateBytes + PostageLayout.arrayBytes(state.counterPages.length, 1);
        PostageBuffers.lend(state);
        if (PostageTree.on) {
            state.callTree = new PostageTree(state);
            state.pathTracker = new PostagePathTracker(state.callTree);
        }
        return state;
    }

    /** Creates a thread's {@link PostageThread#outsideCounters}. The agent's work still goes to the scratch ones. */
    static void createOutside(PostageThread state, PostageThread scratch) {
        PostageThread outside = new PostageThread(state, new long[slots.length][]);
        outside.scratchCounters = scratch;
        outside.allocatedBytesUnknown = true;
        // installing them makes room for the classes that another thread has loaded meanwhile
        state.outsideCounters = outside;
    }

    /** Creates a thread's scratch counters. */
    static PostageThread scratch(PostageThread state) {
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            state.scratchCounters = new PostageThread(state, scratchCounts);
            state.agentBytes += PostageThreads.stateBytes;
            return state.scratchCounters;
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    /**
     * Notes in slot 0 of a page that another slot may have counts, and returns the page. Groups of slots that are 64 apart share a
     * bit. The first group is never marked, because the small pages of types and items count in slot 0. Only for JVMs with buffers.
     */
    static long[] marked(long[] page, int slot) {
        if (slot >> GROUP_BITS != 0) {
            page[0] |= 1L << (slot >> GROUP_BITS);
        }
        return page;
    }

    /** Allocates the current thread's page for a class that it runs for the first time. */
    @DontInline
    static long[] open(PostageThread state, int classNumber) {
        long[] page = new long[slots[classNumber]];
        state.agentBytes += PostageLayout.arrayBytes(page.length, 11);
        if (state.sheet != null) {
            state.sheet.opened(classNumber);
        }
        Thread self = Thread.currentThread();
        try {
            state.acquire();
            // under the lock, because another thread may be enlarging the array
            state.counterPages[classNumber] = page;
        } finally {
            if (state.holder == self) {
                state.holder = null;
            }
        }
        return page;
    }
}
