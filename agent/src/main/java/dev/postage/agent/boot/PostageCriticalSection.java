package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/** Follows a thread from taking its outermost shared lock to releasing it. Each thread reuses one instance. */
final class PostageCriticalSection {
    private static final int CACHED_METHODS = 1 << 9;

    private final PostageThread state;
    private final PostageMeter meter = new PostageMeter(32);

    /** A cache of the methods that the meter is watching, which spares most calls its hash table. */
    private final long[] entered = new long[CACHED_METHODS];

    /** Part of each entry of that cache, so that changing it empties the cache. */
    private long generation;

    /** The number of the message that took the lock. */
    long message;

    /** Null for a monitor. Monitors are released in reverse order, so it is enough to know how many are held. */
    private PostageKnownLock lock;

    private int holds;

    /** The counter of {@code locks.instructions} where the lock was taken. */
    private long[] page;

    private int slot;

    /** What the locking method had run, but not yet added to its counter. */
    private long pendingBefore;

    /**
     * The sheet in which the thread was counting. One-time work and other requests use other sheets, and are left out.
     */
    private PostageSheet sheet;

    private PostagePathTracker paths;
    private PostageExecution execution;

    PostageCriticalSection(PostageThread state) {
        this.state = state;
    }

    /** @param lock null for a monitor. {@link PostageSharedLocks} explains the other parameters */
    void begin(PostageKnownLock lock, int pending, long[] page, int method, int slot) {
        this.lock = lock;
        this.page = page;
        this.slot = slot;
        holds = 1;
        generation += 0x9E3779B97F4A7C15L;
        pendingBefore = pending & 0xFFFFFFFFL;
        sheet = state.sheet;
        paths = state.pathTracker;
        execution = state.currentInvocation;
        meter.watch(page, method);
        state.criticalSection = this;
    }

    /** Whether the method at this slot of a class's page is known to need no call of {@link #enters}. */
    @ForceInline
    boolean hasEntered(int classNumber, int method) {
        return entered[place(classNumber, method)] == entry(classNumber, method);
    }

    /** The thread enters that method. */
    @DontInline
    void enters(int classNumber, long[] counters, int method) {
        if (state.sheet == sheet) {
            meter.watch(counters, method);
            entered[place(classNumber, method)] = entry(classNumber, method);
        }
    }

    /** The thread enters the call path with these counters. */
    void entersPath(long[] counters) {
        if (state.pathTracker == paths) {
            meter.watch(counters, 1);
        }
    }

    @ForceInline
    private static int place(int classNumber, int method) {
        return (classNumber * 157 + method) & CACHED_METHODS - 1;
    }

    @ForceInline
    private long entry(int classNumber, int method) {
        return generation + ((long) classNumber << Integer.SIZE) + method;
    }

    /** Whether a method has taken the lock or has been entered since. */
    boolean watches(long[] counters, int method) {
        return meter.watches(counters, method);
    }

    /** The thread takes a further lock, or any monitor if that is null. */
    void takes(Object other) {
        holds += matches(other) ? 1 : 0;
    }

    /** The thread releases a lock, or any monitor if that is null. */
    void releases(Object other, int pending) {
        if (matches(other) && --holds == 0) {
            long instructions = meter.stop() + (pending & 0xFFFFFFFFL) - pendingBefore;
            // the counters of a test or request that has ended may be another thread's by now
            if (state.currentInvocation == execution && instructions > 0) {
                page[slot] += instructions;
            }
            end();
        }
    }

    private boolean matches(Object other) {
        return other == null ? lock == null : lock != null && lock.lock() == other;
    }

    /** Stops following the lock, without counting anything more. */
    void end() {
        meter.stop();
        state.criticalSection = null;
        page = null;
        sheet = null;
        paths = null;
        execution = null;
    }
}
