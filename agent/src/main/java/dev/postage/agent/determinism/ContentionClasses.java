package dev.postage.agent.determinism;

import java.util.List;

/**
 * Initialises the classes of the JDK a thread needs only when it has to wait for another one. Which thread that is, and
 * whether there is one, is a matter of time; what their initialisation takes, and the identity hash codes it draws, would
 * be as well.
 */
public final class ContentionClasses {
    static final String FINGERPRINT_NAME = "waiting";

    private static final String PACKAGE = "java.util.concurrent.";

    /** None of these makes an object that has a number, such as a thread-local variable, or a method handle. */
    private static final List<String> NAMES = List.of(
            PACKAGE + "locks.LockSupport",
            PACKAGE + "locks.AbstractQueuedSynchronizer",
            PACKAGE + "locks.AbstractQueuedSynchronizer$ExclusiveNode",
            PACKAGE + "locks.AbstractQueuedSynchronizer$SharedNode",
            PACKAGE + "locks.AbstractQueuedSynchronizer$ConditionNode",
            PACKAGE + "locks.AbstractQueuedSynchronizer$ConditionObject",
            PACKAGE + "ConcurrentHashMap$CounterCell",
            PACKAGE + "FutureTask$WaitNode",
            PACKAGE + "TimeUnit");

    private ContentionClasses() {}

    /**
     * Initialises them on the calling thread; to be called while nothing is counted. Nothing is done where hash codes of
     * classes are drawn one after the other: there it would move those of all classes asked for later.
     *
     * @throws ClassNotFoundException when this JDK has not got one of them
     */
    public static void initialise() throws ClassNotFoundException {
        if (!ClassHashCodePatch.present()) {
            return;
        }
        for (String name : NAMES) {
            Class.forName(name, true, null);
        }
    }
}
