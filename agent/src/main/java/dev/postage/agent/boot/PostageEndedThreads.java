package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;

/**
 * A queue of ended threads whose counters have yet to be added to the totals for their names. A thread that ends never
 * waits for {@link #SUM}, because it may be the carrier of a virtual thread or hold a lock that the adding thread
 * needs.
 */
public final class PostageEndedThreads {
    /** Held while adding up counters or taking a snapshot, so that no thread is included twice. */
    public static final PostageLock SUM = new PostageLock();

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    /** Each entry keeps tens of kilobytes of counters alive. */
    private static final int LONG_QUEUE = 64;

    private static final long PAUSE_NS = 1_000_000;
    private static final int MOST_PAUSES = 50;

    private static PostageThread first;
    private static PostageThread newest;
    private static int length;

    private PostageEndedThreads() {}

    /**
     * Enqueues a thread whose counters are final.
     *
     * @param bytes the bytes that the JVM says it allocated, in the form that the counts file stores
     */
    public static void add(PostageThread state, long bytes) {
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            state.bytesAtEnd = bytes;
            state.ended = true;
            if (first == null) {
                first = state;
            } else {
                newest.nextEnded = state;
            }
            newest = state;
            length++;
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    /**
     * If the queue is long, pauses until it is empty, but for at most 50 ms. Only one thread can add up counters, while
     * all carriers end virtual threads, so the queue could otherwise fill the heap.
     */
    public static void pauseIfLong() {
        // no lock, since an outdated length only changes the pause
        if (length < LONG_QUEUE) {
            return;
        }
        for (int i = 0; i < MOST_PAUSES && length > 0; i++) {
            // not Thread.sleep, which loads classes and can advance the virtual clock
            UNSAFE.park(false, PAUSE_NS);
        }
    }

    /** Returns the head of the queue, or null. */
    public static PostageThread first() {
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            return first;
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    /** Removes the head of the queue, once it has been added up. */
    public static void removeFirst() {
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            PostageThread added = first;
            first = added.nextEnded;
            // otherwise an entry in the old generation would keep its successors alive
            added.nextEnded = null;
            length--;
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    /** Empties the queue. */
    static void clear() {
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            first = null;
            length = 0;
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    /**
     * Copies the queue to the array from index {@code before} on, and returns the next index. The caller holds the
     * lock.
     */
    static int copy(PostageThread[] into, int before) {
        int number = before;
        for (PostageThread state = first; state != null; state = state.nextEnded) {
            number = PostageThreadTable.append(state, into, number);
        }
        return number;
    }
}
