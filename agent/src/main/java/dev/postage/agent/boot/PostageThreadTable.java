package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Maps thread IDs to each thread's active counters, which are its scratch counters while it is muted. Consecutive IDs
 * share a chunk, which is freed when all its threads have ended.
 */
final class PostageThreadTable {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    static final long THREAD_ID = UNSAFE.objectFieldOffset(Thread.class, "tid");
    private static final int CHUNK = 1024;

    private static PostageThread[][] table = new PostageThread[16][];

    /** How many threads are in each chunk. */
    private static int[] used = new int[16];

    /** A spare chunk, so that a series of short-lived threads does not allocate one each. */
    private static PostageThread[] spare = new PostageThread[CHUNK];

    private PostageThreadTable() {}

    /** Returns a thread's active counters without locking; null if there are none under its ID. */
    static PostageThread find(Thread thread) {
        long id = idOf(thread);
        PostageThread[] chunk = chunk(id);
        PostageThread state = chunk == null ? null : chunk[index(id)];
        // without the lock, the chunk may have been reused for other threads
        return state != null && state.thread == thread ? state : null;
    }

    /**
     * Returns the counters that a thread got before it had an ID, or null. Moves them to the table if it has one by
     * now.
     */
    static PostageThread findWithoutId(Thread thread) {
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            PostageThread state = PostageAttachingThreads.find(thread);
            if (state != null) {
                put(state);
            }
            return state;
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    /** Makes these the active counters of their thread. */
    static void place(PostageThread state) {
        long id = idOf(state.thread);
        PostageThread[] chunk = chunk(id);
        PostageThread there = chunk == null ? null : chunk[index(id)];
        if (there != null && there.thread == state.thread) {
            // the chunk stays as long as the thread is in it
            chunk[index(id)] = state;
            return;
        }
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            put(state);
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    private static void put(PostageThread state) {
        if (PostagePages.fit(state.primary())) {
            state.primary().agentBytes += PostageLayout.arrayBytes(state.primary().counterPages.length, 1);
        }
        long id = idOf(state.thread);
        if (id == 0) {
            PostageAttachingThreads.put(state);
            return;
        }
        PostageAttachingThreads.remove(state.thread);
        PostageThread[] chunk = room((int) (id / CHUNK), state.primary());
        if (chunk[index(id)] == null) {
            used[(int) (id / CHUNK)]++;
        }
        chunk[index(id)] = state;
    }

    private static PostageThread[] room(int chunk, PostageThread paying) {
        if (chunk >= table.length) {
            PostageThread[][] larger = new PostageThread[chunk * 2][];
            int[] numbers = new int[chunk * 2];
            System.arraycopy(table, 0, larger, 0, table.length);
            System.arraycopy(used, 0, numbers, 0, used.length);
            table = larger;
            used = numbers;
            paying.agentBytes += PostageLayout.arrayBytes(larger.length, 1);
            paying.agentBytes += PostageLayout.arrayBytes(larger.length, 10);
        }
        if (table[chunk] == null && spare != null) {
            table[chunk] = spare;
            spare = null;
        } else if (table[chunk] == null) {
            table[chunk] = new PostageThread[CHUNK];
            paying.agentBytes += PostageLayout.arrayBytes(CHUNK, 1);
        }
        return table[chunk];
    }

    /** Forgets a thread. */
    static void remove(Thread thread) {
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            PostageAttachingThreads.remove(thread);
            if (find(thread) != null) {
                int chunk = (int) (idOf(thread) / CHUNK);
                table[chunk][index(idOf(thread))] = null;
                used[chunk]--;
                if (used[chunk] == 0) {
                    spare = table[chunk];
                    table[chunk] = null;
                }
            }
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    /** Forgets all threads. */
    static void clear() {
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            for (int i = 0; i < table.length; i++) {
                table[i] = null;
                used[i] = 0;
            }
            PostageAttachingThreads.clear();
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    /**
     * Copies the primary counters of all threads, as far as they fit. The caller holds the lock.
     *
     * @param withEnded whether to include threads that have ended but are still in the table
     * @return the number of threads, which may exceed the array's length
     */
    static int copy(PostageThread[] into, boolean withEnded) {
        int number = 0;
        for (int i = 0; i < table.length; i++) {
            for (int k = 0; used[i] > 0 && k < CHUNK; k++) {
                PostageThread state = table[i][k];
                if (state != null && (withEnded || !state.primary().ended)) {
                    number = append(state, into, number);
                }
            }
        }
        return PostageAttachingThreads.copy(into, number);
    }

    /** Stores the primary counters at an index if it is within the array, and returns the next index. */
    static int append(PostageThread state, PostageThread[] to, int number) {
        if (number < to.length) {
            to[number] = state.primary();
        }
        return number + 1;
    }

    @ForceInline
    static long idOf(Thread thread) {
        return UNSAFE.getLong(thread, THREAD_ID);
    }

    private static PostageThread[] chunk(long id) {
        PostageThread[][] all = table;
        int chunk = (int) (id / CHUNK);
        return chunk < all.length ? all[chunk] : null;
    }

    private static int index(long id) {
        return (int) (id % CHUNK);
    }
}
