package dev.postage.agent.boot;

/**
 * Threads that have ended, in a queue, until their counters are added to the sum of their name. Who ends a thread must not
 * wait: it may be the carrier of a virtual thread, or a thread that holds what the one that adds up is waiting for.
 */
public final class PostageEndedThreads {
    /** Who has it adds up, and takes marks, so that no thread is in a mark twice. */
    public static final PostageLock SUM = new PostageLock();

    private static PostageThread first;
    private static PostageThread newest;

    private PostageEndedThreads() {}

    /**
     * A thread has ended; its counters are final.
     *
     * @param bytes what the VM says it has allocated, as a counts file has it
     */
    public static void add(PostageThread state, long bytes) {
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            state.endedBytes = bytes;
            state.ended = true;
            if (first == null) {
                first = state;
            } else {
                newest.next = state;
            }
            newest = state;
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    /** The one that waits longest, or null. */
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

    /** Forgets the one that waits longest, which has been added. */
    public static void removeFirst() {
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            PostageThread added = first;
            first = added.next;
            // else an old one keeps the ones behind it from being collected with the young
            added.next = null;
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    /** Forgets all that wait. */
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

    /** Appends those that wait to the first ones of the array; with the lock held. */
    static int copy(PostageThread[] into, int before) {
        int number = before;
        for (PostageThread state = first; state != null; state = state.next) {
            number = PostageThreadTable.append(state, into, number);
        }
        return number;
    }
}
