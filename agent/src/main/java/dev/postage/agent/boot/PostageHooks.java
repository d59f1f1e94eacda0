package dev.postage.agent.boot;

/** What the counters ask of the agent proper; rare events only, each entered with counting {@linkplain PostageThreads#mute muted}. */
public abstract class PostageHooks {
    /**
     * Weaves a hidden class before the VM defines it.
     *
     * @return the woven bytes, or {@code bytes} itself when the class cannot be counted
     */
    protected abstract byte[] instrumentHidden(ClassLoader loader, Class<?> lookupClass, String name, byte[] bytes);

    /** Puts the methods of a class, an array the VM has just made, into an order of their own. */
    protected abstract void sortMethods(Object[] methods);

    /**
     * Reads all threads' counters.
     *
     * @param kind 1 before the first delivery, 2 after a delivery
     * @param delivery the delivery, from 1
     */
    protected abstract void mark(int kind, long delivery);

    /**
     * The thread with these counters enters a delivery point.
     *
     * @param method its first slot in the page of its class
     * @param self whose method it is; null where the class that declares it tells
     * @param call for a suspend function, the call that begins or resumes; otherwise null
     */
    protected abstract void enters(
            PostageThread state, int classNumber, int method, Object self, PostageSuspendCall call);

    /** The test method at this slot of the class's page has this name in its source code. */
    protected abstract void named(int classNumber, int method, String name);

    /**
     * It leaves the innermost one.
     *
     * @param thrown whether by an exception
     */
    protected abstract void leaves(PostageThread state, boolean thrown);

    /**
     * A call of a suspend function has its result.
     *
     * @param thrown whether that is an exception
     */
    protected abstract void completes(PostageSuspendCall call, boolean thrown);

    /** Whether a suspend function's return value means that it has suspended. */
    protected abstract boolean isSuspendMarker(Object result);

    /** Whether the result that is passed to a continuation stands for an exception. */
    protected abstract boolean isFailure(Object result);

    /** Whether the class belongs to the framework that runs lambda tests. */
    protected abstract boolean isTestFrameworkClass(Class<?> type);

    /** Whether {@code clone()} called on an instance of the class, looked up from that class upwards, is {@code Object.clone}. */
    protected abstract boolean usesObjectClone(Class<?> from);

    /** Uses up identity hash codes until the next one follows a round number. */
    protected abstract void alignIdentityHashCodes();

    /** The milliseconds of a {@code java.time.Duration}, 0 for null. */
    protected abstract long millis(Object duration);

    /**
     * A {@code java.util.Date} as another clock has it.
     *
     * @param date may be null
     * @param ahead milliseconds by which that clock is ahead
     */
    protected abstract Object dateBy(Object date, long ahead);

    /**
     * The program does something that may involve the outside world. May halt the JVM.
     *
     * @param event a {@code contact.Event}, which says what the other parameters mean
     */
    protected abstract void contact(int event, Object subject, int number);

    /** Size in bytes of an object as this VM lays it out. */
    protected abstract long size(Object object);

    /** The number under which objects of the class are counted; classes of one name have one. */
    protected abstract int typeNumber(Class<?> type);

    /** Bytes the VM has attributed to the current thread since it started. */
    protected abstract long allocated();

    /** The thread ends, or has ended; its counters will not change any more. */
    protected abstract void ends(PostageThread state);
}
