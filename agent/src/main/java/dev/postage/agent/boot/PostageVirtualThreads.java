package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;

/**
 * Recognises the executors and threads with which the JDK runs virtual threads. Their tasks and waits are not the program's: they
 * resume a virtual thread or time its wait, and how often they do so depends on timing.
 */
public final class PostageVirtualThreads {
    private static final String CARRIER = "jdk.internal.misc.CarrierThread";
    private static final String TIMER_NAME = "VirtualThread-unparker";

    /** The scheduler and the class of its threads. Both are null until the first virtual thread starts. */
    private static volatile Object scheduler;

    private static volatile Class<?> carrierClass;

    private PostageVirtualThreads() {}

    /** Initialises this class; to be called before the program starts. */
    public static void initialize() {}

    /** A thread is about to be started. Returns 1 if it is virtual, otherwise 0. */
    public static long starts(Thread thread, boolean virtual) {
        if (virtual && scheduler == null) {
            findScheduler(thread);
        }
        return virtual ? 1 : 0;
    }

    private static void findScheduler(Thread virtual) {
        PostageThread muted = PostageThreads.mute();
        try {
            Unsafe unsafe = Unsafe.getUnsafe();
            carrierClass = Class.forName(CARRIER, false, null);
            scheduler = unsafe.getReference(virtual, unsafe.objectFieldOffset(virtual.getClass(), "scheduler"));
        } catch (ClassNotFoundException | InternalError e) {
            // an unknown JDK must still run the program; its scheduler then counts like any other pool
            scheduler = CARRIER;
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    /** Whether the executor, which is not null, is the one that runs virtual threads. */
    static boolean isScheduler(Object executor) {
        return executor == scheduler;
    }

    /** Whether the thread is a carrier thread of the scheduler. */
    static boolean isCarrier(Thread thread) {
        return thread.getClass() == carrierClass;
    }

    /** Whether the thread ends the timed waits of virtual threads, before JDK 25. The caller must be muted. */
    static boolean isTimer(Thread thread) {
        return scheduler != null && thread.getName().startsWith(TIMER_NAME);
    }
}
