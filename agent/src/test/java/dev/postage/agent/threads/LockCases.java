package dev.postage.agent.threads;

import static java.util.concurrent.TimeUnit.HOURS;

import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.concurrent.locks.StampedLock;

/** Locks that are taken, and attempts that fail. */
// each lock is thrown away while it is still held
@SuppressWarnings({"LockNotBeforeTry", "ReturnValueIgnored"})
public final class LockCases {
    /** How often {@link #makeHot} calls {@link #nestedMonitors}: enough for both compilers. */
    public static final int HOT_CALLS = 30_000;

    private static final Object MONITOR = new Object();
    private static int entered;

    private LockCases() {}

    @Costs(locks = 3)
    public static void entersMonitors() {
        nestedMonitors();
    }

    static void makeHot() {
        for (int i = 0; i < HOT_CALLS; i++) {
            nestedMonitors();
        }
    }

    private static synchronized int nestedMonitors() {
        synchronized (MONITOR) {
            synchronized (LockCases.class) {
                return entered++;
            }
        }
    }

    @Costs(locks = 4)
    public static void takesReentrantLocks() throws InterruptedException {
        takeInAllWays(new ReentrantLock());
    }

    @Costs(locks = 8)
    public static void takesReadWriteLocks() throws InterruptedException {
        ReadWriteLock lock = new ReentrantReadWriteLock();
        takeInAllWays(lock.writeLock());
        takeInAllWays(lock.readLock());
    }

    @Costs(locks = 7)
    public static void takesStampedLocks() throws InterruptedException {
        takeInAllWays(new StampedLock().asReadLock());
        StampedLock lock = new StampedLock();
        lock.unlock(lock.writeLock());
        long stamp = lock.tryConvertToWriteLock(lock.tryOptimisticRead());
        lock.tryConvertToReadLock(lock.tryConvertToWriteLock(stamp));
    }

    @Costs(locks = 2)
    public static void failsToTakeLocks() {
        ReadWriteLock readWrite = new ReentrantReadWriteLock();
        readWrite.readLock().lock();
        readWrite.writeLock().tryLock();
        StampedLock stamped = new StampedLock();
        stamped.tryWriteLock();
        stamped.tryReadLock();
        stamped.tryConvertToWriteLock(0);
    }

    private static void takeInAllWays(Lock lock) throws InterruptedException {
        lock.lock();
        lock.lockInterruptibly();
        lock.tryLock();
        lock.tryLock(1, HOURS);
    }
}
