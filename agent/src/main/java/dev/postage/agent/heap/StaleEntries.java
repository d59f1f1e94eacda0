package dev.postage.agent.heap;

import dev.postage.agent.counts.LiveMemory;
import dev.postage.agent.counts.LiveMemory.Size;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import jdk.internal.misc.Unsafe;

/**
 * Finds the entries of weak maps and thread-local variables whose keys have been collected. The JDK only removes them
 * when the program next uses the map, and until then their values look like a leak. Thread-safe; callers must be muted.
 */
public final class StaleEntries {

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final String WEAK_ENTRY = "java.util.WeakHashMap$Entry";

    /**
     * The queues of the weak maps that have had stale entries. A map cannot be found from its entries, but its queue
     * lists them.
     */
    private final List<WeakReference<Object>> queues = new ArrayList<>();

    /** The collector has cleared a reference, which is about to enter this queue. */
    public void enqueues(Object queue, Object reference) {
        if (reference.getClass().getName().equals(WEAK_ENTRY)) {
            remember(queue);
        }
    }

    private synchronized void remember(Object queue) {
        for (int i = queues.size() - 1; i >= 0; i--) {
            if (queues.get(i).refersTo(queue)) {
                return;
            } else if (queues.get(i).refersTo(null)) {
                queues.remove(i);
            }
        }
        queues.add(new WeakReference<>(queue));
    }

    /**
     * Drops the values of the stale entries, as the JDK will when it removes them. Removing them here would race with
     * the program's threads.
     *
     * @return how many stale entries there are of each class
     */
    synchronized Map<String, Long> release() {
        Map<String, Long> entries = new HashMap<>();
        for (int i = 0; i < queues.size(); i++) {
            Object queue = queues.get(i).get();
            Object entry = queue == null ? null : PendingCleanup.read(queue, ReferenceQueue.class, "head");
            while (entry != null) {
                release(entry, entries);
                Object next = PendingCleanup.read(entry, Reference.class, "next");
                entry = next == entry ? null : next;
            }
        }
        for (Thread thread : PendingCleanup.threads()) {
            releaseLocals(PendingCleanup.read(thread, Thread.class, "threadLocals"), entries);
            releaseLocals(PendingCleanup.read(thread, Thread.class, "inheritableThreadLocals"), entries);
        }
        return entries;
    }

    private static void releaseLocals(Object map, Map<String, Long> entries) {
        if (map != null) {
            for (Object entry : (Object[]) PendingCleanup.read(map, map.getClass(), "table")) {
                if (entry != null && ((Reference<?>) entry).refersTo(null)) {
                    release(entry, entries);
                }
            }
        }
    }

    private static void release(Object entry, Map<String, Long> entries) {
        UNSAFE.putReferenceVolatile(entry, UNSAFE.objectFieldOffset(entry.getClass(), "value"), null);
        String type = entry.getClass().getName();
        entries.put(type, entries.getOrDefault(type, 0L) + 1);
    }

    /**
     * Moves the entries and their values to the type {@link LiveMemory#STALE}.
     *
     * @param entries from {@link #release}, which came between the two measurements
     */
    static LiveMemory separate(Map<String, Long> entries, LiveMemory after, LiveMemory before) {
        List<LiveMemory.Type> types = new ArrayList<>();
        for (LiveMemory.Type type : after.types()) {
            Size all = type.size();
            long stale = entries.getOrDefault(type.name(), 0L);
            if (stale == 0 || stale < all.objects()) {
                long bytes = stale == 0 ? 0 : all.bytes() / all.objects() * stale;
                types.add(new LiveMemory.Type(type.name(), new Size(all.objects() - stale, all.bytes() - bytes)));
            }
        }
        Size more = total(before.types());
        Size less = total(types);
        types.add(new LiveMemory.Type(
                LiveMemory.STALE,
                new Size(Math.max(0, more.objects() - less.objects()), Math.max(0, more.bytes() - less.bytes()))));
        return new LiveMemory(types, after.direct());
    }

    private static Size total(List<LiveMemory.Type> types) {
        long objects = 0;
        long bytes = 0;
        for (LiveMemory.Type type : types) {
            if (!type.name().equals(LiveMemory.INTERNED)) {
                objects += type.size().objects();
                bytes += type.size().bytes();
            }
        }
        return new Size(objects, bytes);
    }
}
