package dev.postage.agent.boot;

/**
 * Callbacks from the boot classes to the rest of the agent, which they can't see. They are for rare events, and are
 * called with counting {@linkplain PostageThreads#mute muted}.
 */
public abstract class PostageHooks {
    /**
     * Instruments a hidden class before the JVM defines it.
     *
     * @return the instrumented bytes, or {@code bytes} itself if the class can't be counted
     */
    protected abstract byte[] instrumentHidden(ClassLoader loader, Class<?> lookupClass, String name, byte[] bytes);

    /** Sorts an array of a class's methods that the JVM has just created. */
    protected abstract void sortMethods(Object[] methods);

    /**
     * Takes a snapshot of all threads' counters.
     *
     * @param kind 1 before the first delivery, 2 after a delivery
     * @param delivery the delivery, from 1
     */
    protected abstract void mark(int kind, long delivery);

    /** Takes the first or the last snapshot of {@link PostageLoopFinder}, after this iteration. */
    protected abstract void snapshotIteration(boolean first, long iteration);

    /** A call of the {@code inside} methods has ended that may be the last, in a run without a delivery point. */
    protected abstract void lastCallEnded();

    /**
     * The thread enters a test or listener.
     *
     * @param method its first slot in the page of its class
     * @param self the test instance; null to use the class that declares the method
     * @param call for a suspend function, the call that begins or resumes; otherwise null
     */
    protected abstract void enters(
            PostageThread state, int classNumber, int method, Object self, PostageSuspendCall call, boolean delivery);

    /** The thread enters a method that is a test only if its receiver says so. It leaves it like a test either way. */
    protected abstract void entersGenerated(PostageThread state, int classNumber, int method, Object self);

    /** The test method at this slot of the class's page has this name in its source code. */
    protected abstract void named(int classNumber, int method, String name);

    /** A number that changes with the value or the size of a test's argument, which may be null. */
    protected abstract long digest(Object argument);

    /**
     * The thread leaves its innermost test or listener.
     *
     * @param thrown whether by an exception
     */
    protected abstract void leaves(PostageThread state, boolean thrown);

    /** The thread enters a set-up method or container outside any test. See {@link #enters} for the parameters. */
    protected abstract void setUpBegins(
            PostageThread state, int classNumber, int method, Object self, boolean container);

    /** A thread leaves a set-up method. */
    protected abstract void setUpEnds(PostageThread state, boolean thrown);

    /** The thread runs main code for no test or request, and has no meter. */
    protected abstract void backgroundBegins(PostageThread state);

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
     * Converts a {@code java.util.Date} to another clock.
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

    /** Notes a file: a {@code String}, a {@code Path}, or a {@code ZipEntry} whose opener is its {@code ZipFile}. */
    protected abstract void opens(Object opener, Object file);

    /** Notes a {@code Reference} that is about to enter a {@code ReferenceQueue}. */
    protected abstract void enqueues(Object queue, Object reference);

    /** See {@link PostageDeliveries#beginMeasurement}. */
    protected abstract void beginMeasurement(String options);

    /** See {@link PostageDeliveries#endMeasurement}. */
    protected abstract void endMeasurement();

    /** Size in bytes of an object as this VM lays it out. */
    protected abstract long size(Object object);

    /** The number under which objects of the class are counted; classes of one name have one. */
    protected abstract int typeNumber(Class<?> type);

    /**
     * The {@linkplain PostageItems item} under which an SQL statement is counted.
     *
     * @param sql null if the text is unknown
     */
    protected abstract int statementNumber(String sql);

    /** The platform class loader's class with this name, or null if the program has not loaded it. */
    protected abstract Class<?> loadedPlatformClass(String name);

    /** The transformer to call in place of a registered one, which is usually the same. */
    protected abstract Object substitute(Object transformer);

    /** Bytes the VM has attributed to the current thread since it started. */
    protected abstract long allocated();

    /** The thread ends, or has ended; its counters will not change any more. */
    protected abstract void ends(PostageThread state);
}
