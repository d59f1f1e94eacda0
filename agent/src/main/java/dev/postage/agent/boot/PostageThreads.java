package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;

/** The counters of all threads: the one that counted last at once, the others by a table. */
public final class PostageThreads {
    private static final PostageThread NOBODY = new PostageThread((Thread) null, new long[0][]);

    /** Size of a {@link PostageThread} in bytes. */
    public static long stateBytes;

    /** The thread that counted last, often the current one. */
    public static PostageThread last = NOBODY;

    static PostageHooks hooks;

    private PostageThreads() {}

    /** Makes the agent known; it is asked for hidden classes from here on. */
    public static void use(PostageHooks agent) {
        hooks = agent;
    }

    /**
     * Does once what takes the lock of the tables, to be called before counting begins. The VM links an instruction when it is
     * first run, and may stop a thread there: also where it is about to give the lock back.
     */
    public static void warmUp() {
        PostageThread own = current();
        if (!PostageTree.on) {
            PostageTypes.count(own);
        }
        PostagePages.widen(own);
        forget(own);
    }

    /**
     * Begins counting from zero.
     *
     * @param threads the threads there are
     * @param allocated bytes each has allocated so far, by the VM's own account
     */
    public static void begin(Thread[] threads, long[] allocated) {
        PostageThreadTable.clear();
        PostageEndedThreads.clear();
        PostagePathBudget.reset();
        PostageThread own = null;
        for (int i = 0; i < threads.length; i++) {
            PostageThread state = PostagePages.counters(threads[i]);
            PostageThreadTable.place(state);
            state.agentBytes = 0;
            state.allocatedBefore = allocated[i];
            own = threads[i] == Thread.currentThread() ? state : own;
            PostageThreadTable.place(PostageInside.outside(state));
        }
        last = NOBODY;
        PostageDeliveries.start();
        if (own != null) {
            own.allocatedBefore = hooks.allocated();
        }
    }

    /**
     * Counts what the current thread does from here on apart, until {@link #unmute}: it is the agent's work.
     *
     * @return what {@code unmute} wants
     */
    public static PostageThread mute() {
        PostageThread state = current();
        install(state.scratch == null ? PostagePages.scratch(state) : state.scratch);
        if (hooks != null && state.scratch != state) {
            state.agentBytes -= hooks.allocated();
        }
        return state;
    }

    /**
     * Counts what the current thread does from here on apart, until {@link #endSilence}: it is inside of a body that is not
     * counted. Calls nest. Lighter than {@link #mute}: what is allocated meanwhile is not told apart.
     */
    static void silence() {
        PostageThread state = current();
        if (state.owner == null) {
            state = state.scratch == null ? PostagePages.scratch(state) : state.scratch;
            state.silences = 0;
            state.silenced = true;
            install(state);
        }
        state.silences++;
    }

    /** Ends what {@link #silence} began; nothing when that was before counting began. */
    static void endSilence() {
        PostageThread state = current();
        if (state.silences > 0 && --state.silences == 0 && state.silenced) {
            state.silenced = false;
            install(state.owner);
        }
    }

    /** Ends what {@link #mute} began; calls may nest. */
    public static void unmute(PostageThread state) {
        if (hooks != null && state.scratch != state) {
            state.agentBytes += hooks.allocated();
        }
        install(state);
    }

    private static void install(PostageThread state) {
        PostageThreadTable.place(state);
        last = state;
    }

    /** Forgets a thread that has ended. */
    static void forget(PostageThread state) {
        PostageThreadTable.remove(state.thread);
        if (last.thread == state.thread) {
            last = NOBODY;
        }
    }

    /** The counters of a thread that may have ended; null when it has counted nothing or is forgotten. */
    static PostageThread of(Thread thread) {
        PostageThread state = PostageThreadTable.find(thread);
        return state == null ? null : state.primary();
    }

    /** Every thread that has counted and is in no sum of ended threads yet, each once; for who has {@link PostageEndedThreads#SUM}. */
    public static PostageThread[] all() {
        return all(false);
    }

    /** @param table every thread in the table, also those that have ended; else every one that is in no sum yet */
    static PostageThread[] all(boolean table) {
        PostageThread[] found = new PostageThread[64];
        int number = copy(found, table);
        while (number > found.length) {
            found = new PostageThread[number * 2];
            number = copy(found, table);
        }
        PostageThread[] exact = new PostageThread[number];
        System.arraycopy(found, 0, exact, 0, number);
        return exact;
    }

    private static int copy(PostageThread[] into, boolean table) {
        Thread self = Thread.currentThread();
        try {
            PostageLock.TABLES.acquire();
            int number = PostageThreadTable.copy(into, table);
            return table ? number : PostageEndedThreads.copy(into, number);
        } finally {
            if (PostageLock.TABLES.holder == self) {
                PostageLock.TABLES.holder = null;
            }
        }
    }

    /** The current thread's counters. */
    public static PostageThread current() {
        PostageThread state = last;
        return state.thread == Thread.currentThread() ? state : find();
    }

    @DontInline
    private static PostageThread find() {
        Thread thread = Thread.currentThread();
        PostageThread state = PostageThreadTable.find(thread);
        if (state == null) {
            state = PostageThreadTable.findWithoutId(thread);
        }
        if (state == null) {
            state = PostagePages.counters(thread);
            PostageThreadTable.place(state);
            if (PostageInside.on) {
                state = PostageInside.outside(state);
                PostageThreadTable.place(state);
            }
        }
        last = state;
        return state;
    }
}
