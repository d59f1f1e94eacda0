package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;

/**
 * Finds out which locks outlive a message, without keeping them alive and without identity hash codes, which would
 * shift those of the program's objects. Thread-safe.
 *
 * <p>Most locked objects die with their message, so at first only the address is noted. If another message locks the
 * same address soon, the object gets a weak reference, by which a third message recognises it for certain. A garbage
 * collection between the first two only delays this.
 */
final class PostageKnownLocks {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final PostageLock LOCK = new PostageLock();
    private static final PostageAddresses FILTER = new PostageAddresses();
    private static final int MOST_PER_CLASS = 256;
    private static final int LONG_ARRAY = 11;

    /** How many places an address can have. With one, two long-lived locks could evict each other for ever. */
    private static final int WAYS = 8;

    private static final long[] ADDRESSES = new long[1 << 12];

    /** For each of those addresses, the number of the message that locked it last. */
    private static final long[] LOCKED_BY = new long[ADDRESSES.length];

    /** By the hash of their class. Each bucket is filled from its start. */
    private static final PostageKnownLock[][] BUCKETS = new PostageKnownLock[1 << 10][];

    /** By the hash of a place in the code or of an address, the lock that was found there last. It saves a search. */
    private static final PostageKnownLock[] LATEST = new PostageKnownLock[1 << 13];

    /** For each bucket, the epoch in which its locks were added to the filter, which rules out the others. */
    private static final long[] FILLED_IN = new long[BUCKETS.length];

    /** For each bucket, the message that found it full, plus the epoch, because a collection may make room. */
    private static final long[] FULL_FOR = new long[BUCKETS.length];

    /** More addresses from one place in one message would evict those of the long-lived locks that others take. */
    private static final int MOST_PER_SITE = 512;

    /** By place, the latest message that noted addresses there, and how many. Races only shift the limit. */
    private static final long[] NOTED_BY = new long[1 << 10];

    private static final int[] NOTED = new int[NOTED_BY.length];
    private static int entries;

    private PostageKnownLocks() {}

    /**
     * Notes that a message takes a lock, and returns its entry if it had one; otherwise null.
     *
     * @param mode how it is taken, such as {@link PostageKnownLock#MONITOR}
     * @param site a hash of the place in the code
     * @param cell an array of one element that only the current thread uses
     */
    static PostageKnownLock take(Object lock, int mode, PostageMessage message, int site, Object[] cell) {
        // the read mode of a StampedLock passes for another object, with the next hash and address
        int offset = mode == PostageKnownLock.READ_STAMP ? 1 : 0;
        PostageKnownLock known = LATEST[site & LATEST.length - 1];
        if (matches(known, lock, offset)) {
            return known;
        }
        int bucket = (PostageTypes.hash(lock) + offset) & BUCKETS.length - 1;
        long filledIn = UNSAFE.getLongVolatile(FILLED_IN, PostageLayout.arrayBase[LONG_ARRAY] + 8L * bucket);
        long address = PostageAddresses.of(lock, cell);
        boolean unknown = BUCKETS[bucket] == null || FILTER.surelyLacks(address, filledIn);
        int place = PostageAddresses.hash(address + offset, 0) & LATEST.length - 1;
        known = unknown ? null : LATEST[place];
        if (!unknown && !matches(known, lock, offset)) {
            fillFilter(bucket, PostageAddresses.epoch());
            known = LATEST[place] = find(BUCKETS[bucket], lock);
        }
        if (known != null) {
            LATEST[site & LATEST.length - 1] = known;
        } else if (wasLockedByAnother(address + offset, message, site & NOTED.length - 1)
                && FULL_FOR[bucket] != message.number + (PostageAddresses.epoch() << Integer.SIZE)) {
            add(bucket, lock, mode, message);
        }
        return known;
    }

    private static boolean matches(PostageKnownLock known, Object lock, int offset) {
        return known != null && !known.replaced && known.readStamp == (offset != 0) && known.lock() == lock;
    }

    private static PostageKnownLock find(PostageKnownLock[] bucket, Object lock) {
        for (int i = 0; i < bucket.length && bucket[i] != null; i++) {
            if (bucket[i].lock() == lock) {
                return bucket[i];
            }
        }
        return null;
    }

    private static void fillFilter(int bucket, long epoch) {
        Thread self = Thread.currentThread();
        try {
            if (FILLED_IN[bucket] != epoch && PostageAddresses.isUsable(epoch) && LOCK.tryAcquire()) {
                for (int i = 0; i < MOST_PER_CLASS && BUCKETS[bucket][i] != null; i++) {
                    FILTER.add(BUCKETS[bucket][i].lock());
                }
                UNSAFE.fullFence();
                FILLED_IN[bucket] = epoch;
            }
        } finally {
            if (LOCK.holder == self) {
                LOCK.holder = null;
            }
        }
    }

    /** Also notes the address. It needs no lock, because a wrong answer only adds an entry earlier or later. */
    private static boolean wasLockedByAnother(long address, PostageMessage message, int site) {
        int first = (int) ((address * 0x9E3779B97F4A7C15L) >>> 40) & ADDRESSES.length - WAYS;
        int place = first;
        for (int i = first; i < first + WAYS && ADDRESSES[place] != address; i++) {
            place = ADDRESSES[i] == address || LOCKED_BY[i] < LOCKED_BY[place] ? i : place;
        }
        long earlier = ADDRESSES[place] == address ? LOCKED_BY[place] : 0;
        if (earlier != 0 || mayNote(site, message)) {
            ADDRESSES[place] = address;
            LOCKED_BY[place] = message.number;
        }
        return earlier != message.number && message.isSoonAfter(earlier);
    }

    private static boolean mayNote(int site, PostageMessage message) {
        NOTED[site] = NOTED_BY[site] == message.number ? NOTED[site] + 1 : 1;
        NOTED_BY[site] = message.number;
        return NOTED[site] <= MOST_PER_SITE;
    }

    private static void add(int bucket, Object lock, int mode, PostageMessage message) {
        Thread self = Thread.currentThread();
        PostageThread state = PostageThreads.mute();
        try {
            PostageKnownLock added = new PostageKnownLock(lock, mode, message.number);
            LOCK.acquire();
            if (BUCKETS[bucket] == null) {
                BUCKETS[bucket] = new PostageKnownLock[MOST_PER_CLASS];
            }
            if (find(BUCKETS[bucket], lock) == null && !put(BUCKETS[bucket], added, message)) {
                FULL_FOR[bucket] = message.number + (PostageAddresses.epoch() << Integer.SIZE);
            }
        } finally {
            if (LOCK.holder == self) {
                LOCK.holder = null;
            }
            PostageThreads.unmute(state);
        }
    }

    /** Returns false if the bucket is full of locks that are in use. */
    private static boolean put(PostageKnownLock[] bucket, PostageKnownLock added, PostageMessage message) {
        int place = leastNeeded(bucket);
        PostageKnownLock old = bucket[place];
        if (old == null) {
            added.index = entries++;
        } else if (old.lock() == null || !message.isSoonAfter(old.takenBy)) {
            old.replaced = true;
            added.index = old.index;
        } else {
            return false;
        }
        FILTER.add(added.lock());
        // other threads search the bucket without the lock
        UNSAFE.fullFence();
        bucket[place] = added;
        return true;
    }

    private static int leastNeeded(PostageKnownLock[] bucket) {
        int oldest = 0;
        for (int i = 0; i < bucket.length; i++) {
            if (bucket[i] == null || bucket[i].lock() == null) {
                return i;
            }
            oldest = bucket[i].takenBy < bucket[oldest].takenBy ? i : oldest;
        }
        return oldest;
    }
}
