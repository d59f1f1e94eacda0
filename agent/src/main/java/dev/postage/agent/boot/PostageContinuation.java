package dev.postage.agent.boot;

import java.lang.ref.WeakReference;

/**
 * What is known about one continuation, and the table of all such entries. Continuations are held weakly, because most
 * are dropped without ever being resumed. Weak references run instrumented code, so callers must be muted.
 */
final class PostageContinuation extends WeakReference<Object> {
    private static final int SMALLEST = 1 << 10;
    private static final Object LOCK = new Object();

    private static PostageContinuation[] table = new PostageContinuation[SMALLEST];
    private static int size;

    /** Whether the continuation was created in code that {@code inside} counts. */
    boolean inside;

    /** The call in which it was created, or null. */
    PostageSuspendCall call;

    /** The call whose result it is waiting for, or null. */
    volatile PostageSuspendCall awaited;

    private final int hash;
    private PostageContinuation next;

    private PostageContinuation(Object continuation, int hash) {
        super(continuation);
        this.hash = hash;
    }

    /** The continuation's entry, or null if it has none. */
    static PostageContinuation find(Object continuation) {
        int hash = System.identityHashCode(continuation);
        synchronized (LOCK) {
            PostageContinuation entry = table[hash & table.length - 1];
            while (entry != null && !entry.refersTo(continuation)) {
                entry = entry.next;
            }
            return entry;
        }
    }

    /** The continuation's entry, which is added if necessary. */
    static PostageContinuation of(Object continuation) {
        synchronized (LOCK) {
            PostageContinuation entry = find(continuation);
            if (entry == null) {
                if (size >= table.length) {
                    rebuild();
                }
                entry = new PostageContinuation(continuation, System.identityHashCode(continuation));
                add(entry);
            }
            return entry;
        }
    }

    private static void add(PostageContinuation entry) {
        int index = entry.hash & table.length - 1;
        entry.next = table[index];
        table[index] = entry;
        size++;
    }

    /** Drops the entries of collected continuations, and leaves room for at least as many entries as remain. */
    private static void rebuild() {
        PostageContinuation live = null;
        int count = 0;
        for (int i = 0; i < table.length; i++) {
            PostageContinuation entry = table[i];
            while (entry != null) {
                PostageContinuation following = entry.next;
                if (!entry.refersTo(null)) {
                    entry.next = live;
                    live = entry;
                    count++;
                }
                entry = following;
            }
        }
        table = new PostageContinuation[2 * count > table.length ? 2 * table.length : table.length];
        size = 0;
        while (live != null) {
            PostageContinuation following = live.next;
            add(live);
            live = following;
        }
    }
}
