package dev.postage.agent.library;

/**
 * Recognises the parts of event loops and timers, Netty's and those of coroutines, that accept tasks or wait. Class names are
 * internal names, and are matched by their ends because the libraries may have been relocated.
 */
public final class EventLoops {
    private EventLoops() {}

    /** Whether the method accepts a task that is to run later. */
    public static boolean schedulesTask(String className, String name, String descriptor) {
        return switch (name) {
            case "schedule" ->
                className.endsWith("netty/util/concurrent/AbstractScheduledEventExecutor")
                        && descriptor.contains("/ScheduledFutureTask;)");
            case "newTimeout" -> className.endsWith("netty/util/HashedWheelTimer");
            default -> false;
        };
    }

    /** Whether the class is an executor or dispatcher for tests, which keeps all tasks for the thread of the test. */
    public static boolean staysOnTestThread(String className) {
        return className.endsWith("netty/channel/embedded/EmbeddedEventLoop")
                || className.contains("kotlinx/coroutines/test/");
    }

    /** Whether a call asks an event loop if the current thread is its own. */
    public static boolean asksForOwnThread(String name, String descriptor) {
        return name.equals("inEventLoop") && descriptor.endsWith(")Z");
    }

    /** Whether an event loop calls this method after it has queued a coroutine, to wake its thread unless that is the current one. */
    public static boolean wakesThread(String className, String name) {
        return name.equals("unpark") && className.endsWith("kotlinx/coroutines/EventLoopImplPlatform");
    }

    /** Whether a call in such a method returns that thread. */
    public static boolean returnsThread(String name, String descriptor) {
        return name.equals("getThread") && descriptor.equals("()Ljava/lang/Thread;");
    }

    /** Whether the class declares and calls the native methods of Netty's epoll transport. */
    public static boolean callsEpoll(String className) {
        return className.endsWith("netty/channel/epoll/Native");
    }

    /** The name of the transport, if the class is an event loop that waits in native code which the agent does not know; else empty. */
    public static String hidesWaits(String className) {
        return switch (NativeIo.withinNetty(className)) {
            case "channel/kqueue/KQueueEventLoop", "channel/kqueue/KQueueIoHandler" -> "Netty's kqueue transport";
            case "incubator/channel/uring/IOUringEventLoop", "channel/uring/IoUringIoHandler" ->
                "Netty's io_uring transport";
            default -> "";
        };
    }

    /** Whether the class is gRPC's queue of commands for a channel. One task sends them for all requests, and so belongs to none. */
    public static boolean isWriteQueue(String className) {
        return className.endsWith("io/grpc/netty/WriteQueue");
    }

    /** Whether a method of that queue takes a command as its first argument. Shapes have one letter for each operand. */
    public static boolean queuesCommand(String name, String shape) {
        return name.equals("enqueue") && shape.startsWith("(LL");
    }

    /** Whether a method of that queue sends its commands and flushes the channel. */
    public static boolean drainsQueue(String name) {
        return name.equals("flush");
    }

    /** Whether a call in such a method has a command write itself to the channel. */
    public static boolean sendsCommand(String name, String shape) {
        return name.equals("run") && shape.equals("(LL)V");
    }

    /** Initialises this class; to be called before the program starts. */
    public static void initialize() {}
}
