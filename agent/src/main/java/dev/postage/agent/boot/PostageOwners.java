package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;

/**
 * Remembers which request an object belongs to. Objects are held weakly, because many tasks and callbacks are dropped without ever
 * running. Weak references run instrumented code, so callers must be muted. Thread-safe.
 */
public final class PostageOwners {

    private static final int LOCKS = 1 << 8;
    private static final int FEWEST_BUCKETS = 1 << 5;
    private static final int MOST_BUCKETS = 1 << 12;
    private static final int LONGEST_CHAIN = 8;

    /** The buckets of each lock. They grow, because one test may queue a million tasks. */
    private final PostageOwned[][] tables = new PostageOwned[LOCKS][FEWEST_BUCKETS];

    private final PostageLock[] locks = new PostageLock[LOCKS];

    PostageOwners() {
        for (int i = 0; i < LOCKS; i++) {
            locks[i] = new PostageLock();
        }
    }

    /** Gives the object to a request, in place of any earlier owner. */
    public void put(Object object, PostageRequest owner, boolean untilFinished) {
        add(object, new PostageOwned(object, owner, untilFinished), false);
    }

    /** Adds an owner after the others: several requests may submit the same task, such as a lambda that captures nothing. */
    void enqueue(Object task, PostageRequest owner) {
        add(task, new PostageOwned(task, owner, false), true);
    }

    private void add(Object object, PostageOwned entry, boolean queued) {
        PostageLock lock = locks[entry.hash & LOCKS - 1];
        Thread self = Thread.currentThread();
        try {
            lock.acquire();
            PostageOwned first = sweep(object, entry.hash);
            // an executor may have dropped these without a word, and a shared task is never collected
            while (queued && first != null && first.owner.isExpired()) {
                remove(first, first);
                first = first.behind;
            }
            if (queued && first != null) {
                entry.ahead = first.last;
                first.last.behind = entry;
                first.last = entry;
            } else {
                replace(first, entry);
            }
        } finally {
            if (lock.holder == self) {
                lock.holder = null;
            }
        }
    }

    /** Returns the object's owner, or null. */
    public PostageRequest find(Object object) {
        int hash = System.identityHashCode(object);
        PostageLock lock = locks[hash & LOCKS - 1];
        Thread self = Thread.currentThread();
        try {
            lock.acquire();
            PostageOwned entry = head(hash);
            while (entry != null && (entry.hash != hash || !entry.refersTo(object))) {
                entry = entry.next;
            }
            return entry == null || entry.hasLapsed() ? null : entry.owner;
        } finally {
            if (lock.holder == self) {
                lock.holder = null;
            }
        }
    }

    /**
     * Whether an object may have an entry; a quick check that needs no muting. The handover that brought the object to
     * this thread has also published its entry.
     */
    boolean mayContain(Object object) {
        return head(System.identityHashCode(object)) != null;
    }

    private PostageOwned head(int hash) {
        PostageOwned[] buckets = tables[hash & LOCKS - 1];
        return buckets[bucket(hash, buckets)];
    }

    private static int bucket(int hash, PostageOwned[] buckets) {
        return (hash / LOCKS) & (buckets.length - 1);
    }

    /**
     * Removes one owner of a task and returns it; null if there is none.
     *
     * @param wanted null for the one whose turn it is
     */
    PostageRequest take(Object task, PostageRequest wanted) {
        int hash = System.identityHashCode(task);
        PostageLock lock = locks[hash & LOCKS - 1];
        Thread self = Thread.currentThread();
        try {
            lock.acquire();
            PostageOwned first = sweep(task, hash);
            PostageOwned entry = first == null ? null : choose(first, wanted);
            if (entry == null) {
                return null;
            }
            remove(first, entry);
            return entry.owner;
        } finally {
            if (lock.holder == self) {
                lock.holder = null;
            }
        }
    }

    /**
     * An owner that has finished without its task may never get it, so the latest goes first. If no task was dropped, each owner
     * still gets one run.
     */
    private static PostageOwned choose(PostageOwned first, PostageRequest wanted) {
        if (wanted == null) {
            return first.owner.isFinished() ? first.last : first;
        }
        PostageOwned entry = first.last;
        while (entry != null && entry.owner != wanted) {
            entry = entry.ahead;
        }
        return entry;
    }

    private void remove(PostageOwned first, PostageOwned entry) {
        if (entry.behind == null) {
            first.last = entry.ahead;
        } else {
            entry.behind.ahead = entry.ahead;
        }
        if (entry != first) {
            entry.ahead.behind = entry.behind;
            return;
        }
        if (first.behind != null) {
            first.behind.last = first.last;
        }
        replace(first, first.behind);
    }

    /** Either may be null. The new entry goes in first, so that {@link #mayContain} never finds the bucket empty in between. */
    private void replace(PostageOwned old, PostageOwned entry) {
        int hash = (old == null ? entry : old).hash;
        PostageOwned[] buckets = tables[hash & LOCKS - 1];
        int bucket = bucket(hash, buckets);
        if (entry != null) {
            entry.next = buckets[bucket];
            buckets[bucket] = entry;
        }
        if (old != null && buckets[bucket] == old) {
            buckets[bucket] = old.next;
        } else if (old != null) {
            PostageOwned before = buckets[bucket];
            while (before.next != old) {
                before = before.next;
            }
            before.next = old.next;
        }
    }

    /** Returns the object's first entry, or null. Also drops the dead entries of its bucket. */
    private PostageOwned sweep(Object object, int hash) {
        PostageOwned found = null;
        PostageOwned kept = null;
        PostageOwned[] buckets = tables[hash & LOCKS - 1];
        int length = 0;
        for (PostageOwned entry = head(hash); entry != null; entry = entry.next) {
            found = entry.hash == hash && entry.refersTo(object) ? entry : found;
            if (entry == found || (!entry.hasLapsed() && !entry.refersTo(null))) {
                kept = entry;
                length++;
            } else if (kept == null) {
                buckets[bucket(hash, buckets)] = entry.next;
            } else {
                kept.next = entry.next;
            }
        }
        if (length > LONGEST_CHAIN && buckets.length < MOST_BUCKETS) {
            tables[hash & LOCKS - 1] = doubled(buckets);
        }
        return found;
    }

    private static PostageOwned[] doubled(PostageOwned[] buckets) {
        PostageOwned[] larger = new PostageOwned[2 * buckets.length];
        for (PostageOwned head : buckets) {
            for (PostageOwned entry = head; entry != null; ) {
                PostageOwned next = entry.next;
                int bucket = bucket(entry.hash, larger);
                entry.next = larger[bucket];
                larger[bucket] = entry;
                entry = next;
            }
        }
        // mayContain reads the table without its lock
        Unsafe.getUnsafe().fullFence();
        return larger;
    }
}
