package dev.postage.agent.boot;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import jdk.internal.misc.Unsafe;

/** An entry of {@link PostageKnownLocks}: an object that two messages seem to have locked. */
final class PostageKnownLock extends WeakReference<Object> {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long REFERENT = UNSAFE.objectFieldOffset(Reference.class, "referent");

    /** Named, because the agent must not load them. */
    private static final String[] EXCLUSIVE_LOCKS = {
        "java.util.concurrent.locks.ReentrantLock",
        "java.util.concurrent.locks.ReentrantReadWriteLock$WriteLock",
        "java.util.concurrent.locks.StampedLock",
        "java.util.concurrent.locks.StampedLock$WriteLockView"
    };

    private static final String[] READ_LOCKS = {
        "java.util.concurrent.locks.ReentrantReadWriteLock$ReadLock",
        "java.util.concurrent.locks.StampedLock$ReadLockView"
    };

    /** The ways to take a lock: with {@code synchronized}, by asking for a read stamp, or with any other call. */
    static final int MONITOR = 0;

    static final int READ_STAMP = 1;
    static final int CALL = 2;

    /** Whether it stands for the read mode of a {@code StampedLock}, whose write mode has an entry of its own. */
    final boolean readStamp;

    /** Whether it is a read lock. Readers don't wait for each other, but they all update its state. */
    final boolean read;

    /** Whether it keeps other threads out; false for a read lock, or any other object with a method named {@code lock}. */
    final boolean exclusive;

    /** The number of the message that added the entry. Only another one proves that the object is long-lived. */
    final long addedBy;

    /** The number of the latest message that took it. */
    long takenBy;

    /** A small number that no other entry of the table has. */
    int index;

    /** Whether another entry has taken its place and its index. */
    boolean replaced;

    /** The caller must be muted. */
    PostageKnownLock(Object lock, int mode, long message) {
        super(lock);
        boolean writable = mode == MONITOR || isExclusive(lock.getClass());
        this.readStamp = mode == READ_STAMP;
        this.exclusive = writable && !readStamp;
        this.read = writable ? readStamp : isOneOf(READ_LOCKS, lock.getClass());
        this.addedBy = message;
        this.takenBy = message;
    }

    /** Whether the {@code lock} method of a class keeps other threads out. The caller must be muted. */
    static boolean isExclusive(Class<?> type) {
        return isOneOf(EXCLUSIVE_LOCKS, type);
    }

    private static boolean isOneOf(String[] names, Class<?> type) {
        for (String name : names) {
            if (name.equals(type.getName())) {
                return true;
            }
        }
        return type != Object.class && type.getSuperclass() != Object.class && isOneOf(names, type.getSuperclass());
    }

    /** Like {@code get}, but runs no instrumented code. */
    Object lock() {
        return PostageTypes.referenceGetIsCounted ? UNSAFE.getReference(this, REFERENT) : get();
    }
}
