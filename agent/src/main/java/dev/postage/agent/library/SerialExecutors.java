package dev.postage.agent.library;

/**
 * Recognises executors that have no thread of their own, and run their queue on a thread that they borrow. Class names are internal
 * names, and are matched by their ends because the libraries may have been relocated.
 */
public final class SerialExecutors {
    private SerialExecutors() {}

    /**
     * Whether a method of an executor runs the executor's queue, as in gRPC's {@code SerializingExecutor} and
     * {@code SynchronizationContext}.
     */
    public static boolean runsQueue(String name, String descriptor) {
        return (name.equals("run") || name.equals("drain")) && descriptor.equals("()V");
    }

    /** Whether the class is a serial executor that does not implement {@code Executor}. */
    public static boolean isTaskQueue(String className) {
        return className.endsWith("vertx/core/impl/TaskQueue");
    }

    /** Whether the class is the inner class of Guava that runs the queue of its outer instance. */
    public static boolean isQueueWorker(String className) {
        return className.endsWith("common/util/concurrent/SequentialExecutor$QueueWorker");
    }

    /** Whether the thread that creates such an executor runs its tasks, as in the blocking calls of gRPC and Dubbo. */
    public static boolean runsOnCreator(String className) {
        return className.endsWith("ThreadlessExecutor");
    }
}
