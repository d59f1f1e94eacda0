package dev.postage.agent.heap;

import java.lang.ref.Reference;
import java.lang.reflect.Method;

/**
 * The JDK's threads for references and cleaners. A collection wakes them, and whatever they then allocate, such as
 * their counters, would land among the program's objects at a moment that depends on timing.
 */
final class Housekeeping {
    private static final int CLEANER_PRIORITY = Thread.MAX_PRIORITY - 2;

    /** A cleaner may be waiting for a lock that the message holds, so the wait for it must end. */
    private static final int MOST_PAUSES = 200;

    private final Method waitForReferences;

    /** Needs the package {@code java.lang.ref} to be open to the agent. */
    Housekeeping() {
        try {
            waitForReferences = Reference.class.getDeclaredMethod("waitForReferenceProcessing");
            waitForReferences.setAccessible(true);
        } catch (NoSuchMethodException e) {
            throw new UnsupportedOperationException("This JDK lacks Reference.waitForReferenceProcessing.", e);
        }
    }

    static boolean includes(Thread thread) {
        return thread.getPriority() >= CLEANER_PRIORITY && thread.isDaemon();
    }

    /** Collects garbage, and returns when these threads have done what that has given them to do. */
    void collectAndWait() {
        System.gc();
        // the program's interrupt would end the wait
        boolean interrupted = Thread.interrupted();
        try {
            boolean busy = true;
            while (busy) {
                busy = (Boolean) waitForReferences.invoke(null);
            }
            for (int i = 0; i < MOST_PAUSES && isCleaning(); i++) {
                Thread.sleep(1);
            }
        } catch (InterruptedException e) {
            interrupted = true;
        } catch (ReflectiveOperationException e) {
            throw new UnsupportedOperationException("The agent could not wait for the JVM's references: " + e, e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static boolean isCleaning() {
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            Thread.State state = thread.getState();
            boolean awake = state == Thread.State.RUNNABLE || state == Thread.State.BLOCKED;
            if (awake && thread.isDaemon() && thread.getPriority() == CLEANER_PRIORITY) {
                return true;
            }
        }
        return false;
    }
}
