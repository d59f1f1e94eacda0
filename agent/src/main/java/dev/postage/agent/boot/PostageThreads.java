package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Stable;

/**
 * Finds the current thread's counters, and mutes or unmutes it. The most recently used counters are cached in a static
 * field; the others are looked up in {@link PostageThreadTable}.
 */
public final class PostageThreads {
    private static final PostageThread NOBODY = new PostageThread((Thread) null, new long[0][]);

    /** Size of a {@link PostageThread} in bytes. */
    public static long stateBytes;

    /** The thread that counted last, often the current one. */
    public static PostageThread last = NOBODY;

    /**
     * The active counters by the low bits of the thread's ID. Threads that run at the same time would keep taking {@link #last} from each
     * other's processor caches. But reading the ID is only fast if the compilers use intrinsics.
     */
    static final PostageThread[] RECENT = new PostageThread[1 << 12];

    /** Whether {@link #RECENT} takes the place of {@link #last}; to be set before anything is instrumented. */
    @Stable
    public static boolean byId;

    static PostageHooks hooks;

    static {
        forgetRecent();
    }

    private PostageThreads() {}

    /** Installs the callbacks. Hidden classes are instrumented from now on. */
    public static void use(PostageHooks agent) {
        hooks = agent;
    }

    /**
     * Runs the code that holds {@link PostageLock#TABLES} once before counting begins. The JVM links each instruction
     * when it first runs, and may stop a thread there, even just before it would release the lock.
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
        PostageThread before = of(Thread.currentThread());
        if (before != null) {
            PostageBuffers.takeBack(before);
        }
        PostageThreadTable.clear();
        PostageEndedThreads.clear();
        PostagePathBudget.reset();
        PostageThread own = null;
        for (int i = 0; i < threads.length; i++) {
            PostageThread state = PostagePages.counters(threads[i]);
            PostageThreadTable.place(state);
            state.agentBytes = 0;
            state.bytesBeforeCounting = allocated[i];
            own = threads[i] == Thread.currentThread() ? state : own;
            PostageThreadTable.place(PostageInside.outside(state));
        }
        forgetRecent();
        for (int i = 0; byId && i < threads.length; i++) {
            PostageThread state = PostageThreadTable.find(threads[i]);
            if (state != null) {
                remember(state);
            }
        }
        PostageDeliveries.start();
        if (own != null) {
            own.bytesBeforeCounting = hooks.allocated();
        }
    }

    /**
     * Switches the current thread to its scratch counters until {@link #unmute}. What it allocates meanwhile is
     * recorded as the agent's overhead.
     *
     * @return the value to pass to {@code unmute}
     */
    @DontInline
    public static PostageThread mute() {
        PostageThread state = current();
        try {
            install(state.scratchCounters == null ? PostagePages.scratch(state) : state.scratchCounters);
            if (measuresOwnBytes(state)) {
                state.agentBytes -= hooks.allocated();
            }
            return state;
        } catch (StackOverflowError full) {
            // the caller has not reached the block that unmutes
            install(state);
            throw full;
        }
    }

    /**
     * Switches the current thread to its scratch counters until {@link #endSilence}, for a method that is not counted.
     * Calls nest. It is cheaper than {@link #mute}, because it does not measure allocations.
     */
    @DontInline
    static void silence() {
        PostageThread state = current();
        if (state.primaryCounters == null) {
            state = state.scratchCounters == null ? PostagePages.scratch(state) : state.scratchCounters;
            state.uncountedMethodDepth = 0;
            state.inUncountedMethod = true;
            install(state);
        }
        state.uncountedMethodDepth++;
    }

    /** Undoes one {@link #silence}. Does nothing if that was called before counting began. */
    @DontInline
    static void endSilence() {
        PostageThread state = current();
        if (state.uncountedMethodDepth > 0 && --state.uncountedMethodDepth == 0 && state.inUncountedMethod) {
            state.inUncountedMethod = false;
            install(state.primaryCounters);
        }
    }

    /** Undoes one {@link #mute}. Calls nest. */
    @DontInline
    public static void unmute(PostageThread state) {
        if (measuresOwnBytes(state)) {
            state.agentBytes += hooks.allocated();
        }
        install(state);
    }

    /**
     * Whether the agent's own allocations are measured on a thread. Asking the JVM is a native call, and pointless once
     * its figure can no longer be compared with the counters.
     */
    private static boolean measuresOwnBytes(PostageThread state) {
        return hooks != null && state.scratchCounters != state && !state.allocatedBytesUnknown;
    }

    /**
     * Unmutes the current thread if the stack has overflowed in a test or set-up method that now ends, because there
     * may have been no room for the call that unmutes.
     *
     * @param ending null if there is none
     * @return the counters that it uses from now on
     */
    static PostageThread recover(PostageThread state, PostageExecution ending) {
        if (state.primaryCounters == null || ending == null || ending.overflow == null) {
            return state;
        }
        state.uncountedMethodDepth = 0;
        state.inUncountedMethod = false;
        install(state.primaryCounters);
        return state.primaryCounters;
    }

    static void install(PostageThread state) {
        PostageThreadTable.place(state);
        remember(state);
    }

    private static void remember(PostageThread state) {
        if (!byId) {
            last = state;
        } else {
            RECENT[recentIndex(state.thread)] = state;
        }
    }

    private static void forgetRecent() {
        last = NOBODY;
        for (int i = 0; i < RECENT.length; i++) {
            RECENT[i] = NOBODY;
        }
    }

    @ForceInline
    static int recentIndex(Thread thread) {
        return (int) PostageThreadTable.idOf(thread) & RECENT.length - 1;
    }

    /** The bytes that the current thread has allocated so far; the same number every time if that is not known. */
    public static long allocatedBytes() {
        return hooks == null ? 0 : hooks.allocated();
    }

    /** Forgets a thread that has ended. */
    static void forget(PostageThread state) {
        PostageThreadTable.remove(state.thread);
        if (last.thread == state.thread) {
            last = NOBODY;
        }
        if (byId && RECENT[recentIndex(state.thread)].thread == state.thread) {
            RECENT[recentIndex(state.thread)] = NOBODY;
        }
        // where it was before it had an ID
        if (RECENT[0].thread == state.thread) {
            RECENT[0] = NOBODY;
        }
    }

    /** The counters of a thread that may have ended; null when it has counted nothing or is forgotten. */
    static PostageThread of(Thread thread) {
        PostageThread state = PostageThreadTable.find(thread);
        return state == null ? null : state.primary();
    }

    /**
     * Returns each thread that has not been added to the totals of ended threads. The caller holds
     * {@link PostageEndedThreads#SUM}.
     */
    public static PostageThread[] all() {
        return all(false);
    }

    /** @param table true for all threads in the table, even ended ones; false for all that are not in the totals yet */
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
        PostageThread state = byId ? RECENT[recentIndex(Thread.currentThread())] : last;
        return state.thread == Thread.currentThread() ? state : find();
    }

    /**
     * Like {@link #current}, for very frequent callers that are never the first on a thread. The copy has a profile of its own, in which
     * the search never happens, so C2 leaves that call out.
     */
    static PostageThread known() {
        PostageThread state = byId ? RECENT[recentIndex(Thread.currentThread())] : last;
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
        remember(state);
        return state;
    }
}
