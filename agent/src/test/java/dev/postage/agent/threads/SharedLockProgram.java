package dev.postage.agent.threads;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.concurrent.locks.StampedLock;

/** Each message takes locks of every kind. Comments give the instructions that run under each shared one. */
public final class SharedLockProgram {
    public static final int MESSAGES = 20;

    private static final Object BLOCK = new Object();
    private static final Object OUTER = new Object();
    private static final Object INNER = new Object();
    private static final Object THROWING = new Object();
    private static final Object IN_TASK = new Object();
    private static final Object AROUND_ALL = new Object();
    private static final Object[] STRIPES = {new Object()};
    private static final Lock BY_HELPER = new ReentrantLock();
    private static final Lock REENTRANT = new ReentrantLock();
    private static final Lock TIMED = new ReentrantLock() {};
    private static final Lock ONLY_TRIED = new ReentrantLock();
    private static final Lock TRIED_FIRST = new ReentrantLock();
    private static final Lock TRIED_AGAIN = new FreeLock();
    private static final ReadWriteLock WRITTEN = new ReentrantReadWriteLock();
    private static final ReadWriteLock READ = new ReentrantReadWriteLock();
    private static final StampedLock STAMPED = new StampedLock();
    private static final StampedLock BUSY = new StampedLock();
    private static final Map<String, String> BINS = new ConcurrentHashMap<>();

    private SharedLockProgram() {}

    /** Costs the same on every JDK. */
    private static final class FreeLock extends ReentrantLock {
        private static final long serialVersionUID = 1;

        @Override
        public void lock() {}

        @Override
        public boolean tryLock() {
            return true;
        }

        @Override
        public void unlock() {}
    }

    public static void main(String[] arguments) throws Exception {
        var unused = BUSY.readLock();
        WeakReference<Object> locked = deliverAll();
        System.gc();
        System.exit(locked.refersTo(null) ? 0 : 1);
    }

    private static WeakReference<Object> deliverAll() throws Exception {
        SharedLockProgram program = new SharedLockProgram();
        ExecutorService executor = ThreadCostsProgram.threadPerTask();
        synchronized (AROUND_ALL) {
            for (int i = 0; i < MESSAGES; i++) {
                program.message(executor);
                if (i == MESSAGES / 2) {
                    // moves every lock to another address
                    System.gc();
                }
            }
        }
        return new WeakReference<>(program);
    }

    private void message(ExecutorService executor) throws Exception {
        privateLocks();
        block();
        block();
        method();
        staticMethod();
        nested();
        throwing(new IllegalStateException());
        reentrant();
        timed();
        tryOnce(ONLY_TRIED);
        triedFirst();
        triedAgain();
        readAndWrite();
        STAMPED.unlockRead(STAMPED.readLock());
        var unusedStamp = new StampedLock().readLock();
        stamped();
        striped();
        byHelper();
        executor.submit(SharedLockProgram::inTask).get();
    }

    private static void privateLocks() {
        for (int i = 0; i < 100; i++) {
            SharedLockProgram own = new SharedLockProgram();
            own.method();
            own.method();
        }
        for (int i = 0; i < 9_000; i++) {
            Object own = new Object();
            synchronized (own) {
                work();
            }
        }
        BINS.put("key", "value");
    }

    /** 2 + 11 x 3 + 10 x 2 + 1 = 56 instructions, and 57 with the call. */
    private static void work() {
        int i = 0;
        while (i < 10) {
            i++;
        }
    }

    /** 57, and 3 to enter and leave the monitor. */
    private static void block() {
        synchronized (BLOCK) {
            work();
        }
    }

    /** 57 and the return. */
    private synchronized void method() {
        work();
    }

    /** Only the return. */
    private static synchronized void staticMethod() {}

    /** 2 x 57 + 3, and 7 for the inner block, all under the outer lock. */
    private static void nested() {
        synchronized (OUTER) {
            synchronized (INNER) {
                work();
            }
            work();
        }
    }

    /** 1 to enter, 2 to throw, and 4 in the handler that leaves the monitor. */
    private static void throwing(IllegalStateException failure) {
        try {
            synchronized (THROWING) {
                throw failure;
            }
        } catch (IllegalStateException e) {
            work();
        }
    }

    /** 57, and 2 to call {@code unlock}. */
    private static void reentrant() {
        Lock lock = REENTRANT;
        lock.lock();
        try {
            work();
        } finally {
            lock.unlock();
        }
    }

    /** One more, for the branch. */
    private static void timed() throws InterruptedException {
        if (TIMED.tryLock(1, TimeUnit.DAYS)) {
            try {
                work();
            } finally {
                TIMED.unlock();
            }
        }
    }

    /** Never waits, so the lock does not count. */
    private static void tryOnce(Lock lock) {
        if (lock.tryLock()) {
            lock.unlock();
        }
    }

    /** Like {@link #timed}, because a second thread would wait. */
    private static void triedFirst() {
        if (!TRIED_FIRST.tryLock()) {
            TRIED_FIRST.lock();
        }
        try {
            work();
        } finally {
            TRIED_FIRST.unlock();
        }
    }

    /** 59, and 11 to take and release the lock a second time. */
    private static void triedAgain() {
        TRIED_AGAIN.lock();
        try {
            tryOnce(TRIED_AGAIN);
            work();
        } finally {
            TRIED_AGAIN.unlock();
        }
    }

    /** 59, under the write lock only. */
    private static void readAndWrite() {
        READ.readLock().lock();
        Lock lock = WRITTEN.writeLock();
        lock.lock();
        try {
            work();
        } finally {
            lock.unlock();
            READ.readLock().unlock();
        }
    }

    /** 59, and 2 to store and load the stamp. */
    private static void stamped() {
        var unused = BUSY.tryWriteLock();
        long stamp = STAMPED.writeLock();
        work();
        STAMPED.unlockWrite(stamp);
    }

    /** Like any other block. */
    private static void striped() {
        synchronized (STRIPES[0]) {
            work();
        }
    }

    /** 56, and the helper's return. This method was entered before the lock was taken, so its own are left out. */
    private static void byHelper() {
        for (int i = 0; i < 100; i++) {
            work();
        }
        acquire();
        work();
        BY_HELPER.unlock();
    }

    private static void acquire() {
        BY_HELPER.lock();
    }

    private static void inTask() {
        synchronized (IN_TASK) {
            work();
        }
    }
}
