package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;

/**
 * A spin lock; not reentrant. Monitors can't be used in the counters. A thread that attaches from native code runs its
 * own constructor, and if it blocks on a monitor then, the JVM writes its state to a field that does not exist yet and
 * crashes. Also, a carrier must never block on something that a virtual thread holds.
 *
 * <p>Code that holds the lock must be short, never wait, and call no instrumented code.
 *
 * <p>A stack overflow or, before JDK 20, {@code Thread.stop} can throw at any call. So callers acquire the lock inside
 * their {@code try}, and release it in {@code finally} by comparing and writing {@link #holder} directly.
 */
public class PostageLock {
    /** For the tables of the counters. */
    static final PostageLock TABLES = new PostageLock();

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long HOLDER = UNSAFE.objectFieldOffset(PostageLock.class, "holder");

    /** The thread that holds the lock, or null. */
    volatile Thread holder;

    /** Spins until the lock is acquired. */
    void acquire() {
        // not Thread.onSpinWait, which would count
        while (holder != null || !tryAcquire()) {}
    }

    /** Acquires the lock if it is free, and returns whether it was. */
    public boolean tryAcquire() {
        // native, and so not instrumented
        return UNSAFE.compareAndSetReference(this, HOLDER, null, Thread.currentThread());
    }

    /** Releases the lock if the current thread holds it. */
    public void release() {
        if (holder == Thread.currentThread()) {
            holder = null;
        }
    }
}
