package dev.postage.agent.heap;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import jdk.internal.misc.Unsafe;

/**
 * Waits for the finalizers and cleaners that a collection has triggered. Until they have run, garbage such as a dropped direct
 * buffer still holds memory. Create it before the collection.
 */
final class PendingCleanup {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    /** A finalizer may need a lock that the waiting thread holds. */
    private static final long TIMEOUT_NS = 3_000_000_000L;

    private final ReferenceQueue<Object> queue = new ReferenceQueue<>();
    private final WeakReference<Object> sentinel = new WeakReference<>(new Object(), queue);

    /** Whether there has been a collection since this was created. */
    boolean collected() {
        return sentinel.refersTo(null);
    }

    /**
     * Returns when the JDK's threads have nothing left to clean up, or after a few seconds. Never sleeps or parks, which would
     * move the virtual clock, or consume the thread's interrupt or permit.
     *
     * @throws ReflectiveOperationException if this JDK implements references differently
     */
    void await() throws ReflectiveOperationException {
        long start = System.nanoTime();
        long active = UNSAFE.staticFieldOffset(Reference.class.getDeclaredField("processPendingActive"));
        while ((isEmpty(queue) || UNSAFE.getBooleanVolatile(Reference.class, active)) && hasTime(start)) {
            giveWay();
        }
        for (Thread thread : threads()) {
            Object work = queueOf(thread);
            while (work != null && !(isEmpty(work) && isWaiting(thread)) && hasTime(start)) {
                giveWay();
            }
        }
    }

    // only the speed depends on the scheduler
    @SuppressWarnings("ThreadPriorityCheck")
    private static void giveWay() {
        Thread.yield();
    }

    private static boolean hasTime(long start) {
        return System.nanoTime() - start < TIMEOUT_NS;
    }

    private static boolean isEmpty(Object queue) {
        return read(queue, ReferenceQueue.class, "head") == null;
    }

    private static boolean isWaiting(Thread thread) {
        Thread.State state = thread.getState();
        return state != Thread.State.RUNNABLE && state != Thread.State.BLOCKED;
    }

    /** The queue that a finalizer or cleaner thread works on; null for any other thread. */
    private static Object queueOf(Thread thread) throws ReflectiveOperationException {
        if (thread.getClass().getName().equals("java.lang.ref.Finalizer$FinalizerThread")) {
            return staticQueueOf("java.lang.ref.Finalizer");
        }
        Object task = taskOf(thread);
        if (task != null && task.getClass().getName().equals("java.nio.BufferCleaner$CleaningRunnable")) {
            return staticQueueOf("java.nio.BufferCleaner");
        }
        boolean cleans = task != null && task.getClass().getName().equals("jdk.internal.ref.CleanerImpl");
        return cleans ? read(task, task.getClass(), "queue") : null;
    }

    private static Object staticQueueOf(String className) throws ReflectiveOperationException {
        Class<?> type = Class.forName(className);
        return UNSAFE.getReference(type, UNSAFE.staticFieldOffset(type.getDeclaredField("queue")));
    }

    private static Object taskOf(Thread thread) {
        if (Runtime.version().feature() < 19) {
            return read(thread, Thread.class, "target");
        }
        Object holder = read(thread, Thread.class, "holder");
        return holder == null ? null : read(holder, holder.getClass(), "task");
    }

    static Object read(Object object, Class<?> declaring, String field) {
        return UNSAFE.getReferenceVolatile(object, UNSAFE.objectFieldOffset(declaring, field));
    }

    static Thread[] threads() {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] threads = new Thread[root.activeCount() + 64];
        return Arrays.copyOf(threads, root.enumerate(threads));
    }
}
