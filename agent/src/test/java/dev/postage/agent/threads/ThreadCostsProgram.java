package dev.postage.agent.threads;

import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Calls each method with {@link Costs} three times: on the main thread, and on two others that are virtual if possible. */
public final class ThreadCostsProgram {
    /** The classes with such methods. Those that are not public need a particular thread, and are called by their class. */
    public static final List<Class<?>> CASES = EpollCases.AVAILABLE
            ? List.of(WaitCases.class, EpollCases.class, HandoffCases.class, LockCases.class)
            : List.of(WaitCases.class, HandoffCases.class, LockCases.class);

    public static final int PASSES = 3;

    private static final boolean HAS_VIRTUAL_THREADS = Runtime.version().feature() >= 21;

    private ThreadCostsProgram() {}

    public static void main(String[] arguments) throws Exception {
        HandoffCases.startThreads();
        for (Class<?> cases : CASES) {
            // the first pass also starts the threads with which the JDK serves virtual ones
            threadPerTask().submit(() -> callAll(cases)).get();
            callAll(cases);
            threadPerTask().submit(() -> callAll(cases)).get();
        }
        LockCases.makeHot();
        System.exit(0);
    }

    private static Void callAll(Class<?> cases) throws ReflectiveOperationException {
        for (Method method : cases.getMethods()) {
            if (method.getDeclaringClass() == cases) {
                method.invoke(null);
            }
        }
        return null;
    }

    /** Starts a thread for each task, a virtual one if possible. */
    static ExecutorService threadPerTask() throws ReflectiveOperationException {
        return HAS_VIRTUAL_THREADS
                ? (ExecutorService) Executors.class
                        .getMethod("newVirtualThreadPerTaskExecutor")
                        .invoke(null)
                : Executors.newCachedThreadPool();
    }

    /** Fails unless the call throws an exception of this class. */
    static void expect(Class<? extends Exception> type, Callable<?> call) {
        try {
            call.call();
        } catch (Exception e) {
            if (type.isInstance(e)) {
                return;
            }
            throw new AssertionError(e);
        }
        throw new AssertionError("no " + type);
    }
}
