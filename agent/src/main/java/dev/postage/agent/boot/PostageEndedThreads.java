package dev.postage.agent.boot;

/**
 * A queue of ended threads whose counters have yet to be added to the totals for their names. It lets a thread end
 * without waiting, which matters because it may be the carrier of a virtual thread or hold a lock that the adding
 * thread needs.
 */
public final class PostageEndedThreads {
    /** Held while adding up counters or taking a snapshot, so that no thread is included twice. */
    public static final PostageLock SUM = new PostageLock();

    private static PostageThread first;
    private static PostageThread newest;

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
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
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
