package dev.postage.agent.boot;

/** Callbacks from the few JDK methods in which the agent does more than count. */
public final class PostageJdkHooks {
    /** The flag of the same name in {@code MethodHandleNatives.Constants}. */
    private static final int HIDDEN_CLASS = 0x2;

    /** Instrumented methods have larger frames, both interpreted and compiled; this is the largest factor. */
    private static final int STACK_FACTOR = 4;

    /** HotSpot's default on x64. On AArch64 it is twice that, which the factor still doubles. */
    private static final long DEFAULT_STACK_BYTES = 1 << 20;

    /** Whether reflection returns methods in a fixed order; to be set before counting begins. */
    public static boolean sortsMethods;

    /** Whether threads that ask for no stack size get a larger one too; to be set before counting begins. */
    public static boolean enlargesDefaultStack;

    /** Whether the files that the program opens are noted; to be set before counting begins. */
    public static boolean notesFiles;

    /** Whether the queues of weak maps are noted; to be set before counting begins. */
    public static boolean notesQueues;

    private PostageJdkHooks() {}

    /**
     * Instruments a hidden class that is about to be defined. Classes from {@code Lookup.defineClass} come this way too,
     * but the JVM passes those to the transformer, so instrumenting them here would count them twice.
     */
    public static byte[] instrumentHidden(
            ClassLoader loader, Class<?> lookupClass, String name, byte[] bytes, int flags) {
        if (PostageThreads.hooks == null || (flags & HIDDEN_CLASS) == 0) {
            return bytes;
        }
        PostageThread state = PostageThreads.mute();
        try {
            return PostageThreads.hooks.instrumentHidden(loader, lookupClass, name, bytes);
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** Sorts the methods of a class before reflection returns them, if {@link #sortsMethods} is set. */
    public static void sortMethods(Object[] methods) {
        if (!sortsMethods || methods.length < 2) {
            return;
        }
        PostageThread state = PostageThreads.mute();
        try {
            PostageThreads.hooks.sortMethods(methods);
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** Notes a file that is about to be opened, if {@link #notesFiles} is set. See {@link PostageHooks#opens}. */
    public static void opens(Object opener, Object file) {
        PostageRepeats.opens(file);
        if (!notesFiles || PostageThreads.hooks == null) {
            return;
        }
        PostageThread state = PostageThreads.mute();
        try {
            PostageThreads.hooks.opens(opener, file);
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** Notes a reference that is about to be enqueued, if {@link #notesQueues} is set. */
    public static void enqueues(Object queue, Object reference) {
        if (!notesQueues || PostageThreads.hooks == null) {
            return;
        }
        PostageThread state = PostageThreads.mute();
        try {
            PostageThreads.hooks.enqueues(queue, reference);
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** Scales a new thread's requested stack size, in bytes, for instrumented code. 0 stands for the JVM's default. */
    public static long stackSize(long requested) {
        if (requested == 0 && enlargesDefaultStack) {
            return DEFAULT_STACK_BYTES * STACK_FACTOR;
        }
        return requested <= 0 || requested > Long.MAX_VALUE / STACK_FACTOR ? requested : requested * STACK_FACTOR;
    }

    /** Collects the current thread's counters. This is the last thing a platform thread does. */
    public static void threadEnds() {
        if (PostageThreads.hooks == null) {
            return;
        }
        collect(PostageThreads.mute().primary());
    }

    /** Collects the counters of a virtual thread that has ended. Runs on its carrier thread. */
    public static void referencesCleared(Thread thread) {
        if (PostageThreads.hooks == null || thread == Thread.currentThread()) {
            return;
        }
        PostageThread carrier = PostageThreads.mute();
        try {
            PostageThread ended = PostageThreads.of(thread);
            if (ended != null) {
                collect(ended);
            }
        } finally {
            PostageThreads.unmute(carrier);
        }
    }

    private static void collect(PostageThread state) {
        try {
            PostageThreads.hooks.ends(state);
        } finally {
            PostageThreads.forget(state);
        }
    }
}
