package dev.postage.agent.determinism;

import java.util.List;

/**
 * Initialises the JDK classes that a thread only needs when it has to wait for another. Otherwise timing would decide
 * which thread, if any, pays for their initialisation and uses up identity hash codes.
 */
public final class ContentionClasses {
    static final String FINGERPRINT_NAME = "waiting";

    private static final String PACKAGE = "java.util.concurrent.";

    /** None of these creates a method handle or a numbered object, such as a {@code ThreadLocal}. */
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
     * Initialises the classes; to be called before counting begins. Does nothing without the
     * {@link ClassHashCodePatch}, because it would then shift the hash codes of all later classes.
     *
     * @throws ClassNotFoundException if this JDK lacks one of the classes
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
