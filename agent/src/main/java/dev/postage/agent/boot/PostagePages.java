package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;

/**
 * Allocates the {@linkplain PostageCounters pages} of counters, and keeps each thread's array of pages large enough for
 * all classes.
 */
public final class PostagePages {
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

    /** Enlarges a thread's array of pages if necessary, and returns whether it was. The caller holds the lock. */
    static boolean fit(PostageThread state) {
        boolean narrow = state.tree == null && state.counts.length < slots.length;
        if (narrow) {
            state.counts = widened(state.counts, slots.length);
        }
        if (state.scratch != null) {
            state.scratch.counts = scratchCounts;
        }
        return narrow;
    }

    /** Replaces the current thread's counters with empty ones, and returns the old ones. */
    public static long[][] setAside(PostageThread state) {
        long[][] empty = new long[slots.length][];
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            long[][] before = state.counts;
            state.counts = empty;
            fit(state);
            return before;
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    /** Exchanges the current thread's counters with the spare ones of an invocation. */
    static void swap(PostageThread state, PostageExecution execution) {
        if (execution.spare == null) {
            state.agentBytes += PostageLayout.arrayBytes(slots.length, 1);
            execution.spare = new long[slots.length][];
        }
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            long[][] used = state.counts;
            state.counts =
                    execution.spare.length < slots.length ? widened(execution.spare, slots.length) : execution.spare;
            execution.spare = used;
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    /** Restores the counters that were set aside, and adds what the thread has counted since. */
    public static void putBack(PostageThread state, long[][] before) {
        long[][] more = exchange(state, before);
        for (int i = 0; i < more.length; i++) {
            if (more[i] != null) {
                long[] sum = state.counts[i];
                for (int k = 0; k < sum.length; k++) {
                    sum[k] += more[i][k];
                }
            }
        }
    }

    /** Swaps the counters back, adopting pages that are new, and returns the pages that still have to be added. */
    private static long[][] exchange(PostageThread state, long[][] before) {
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            long[][] more = state.counts;
            state.counts = before;
            fit(state);
            for (int i = 0; i < more.length; i++) {
                if (state.counts[i] == null) {
                    state.counts[i] = more[i];
                    more[i] = null;
                }
            }
            return more;
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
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
        state.agentBytes = PostageThreads.stateBytes + PostageLayout.arrayBytes(state.counts.length, 1);
        if (PostageTree.on) {
            state.tree = new PostageTree(state);
            state.paths = new PostagePathTracker(state.tree);
        }
        return state;
    }

    /** Creates a thread's scratch counters. */
    static PostageThread scratch(PostageThread state) {
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            state.scratch = new PostageThread(state, scratchCounts);
            state.agentBytes += PostageThreads.stateBytes;
            return state.scratch;
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    /** Allocates the current thread's page for a class that it runs for the first time. */
    @DontInline
    static long[] open(PostageThread state, int classNumber) {
        long[] page = new long[slots[classNumber]];
        state.agentBytes += PostageLayout.arrayBytes(page.length, 11);
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            // under the lock, because another thread may be enlarging the array
            state.counts[classNumber] = page;
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
        return page;
    }
}
