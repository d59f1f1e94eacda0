package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;

/**
 * Tells a meter where single messages begin and end. A JVM has at most one, and calls it with counting muted, on the
 * thread that handles the message.
 */
public abstract class PostageMessages {
    /** A message is a delivery. */
    public static final int DELIVERY = 1;

    /** A message is an outermost call of an {@code inside} method. */
    public static final int CALL = 2;

    /** A message is one of the {@linkplain PostageLoopFinder iterations}. */
    public static final int ITERATION = 3;

    /** Whether the meter needs to hear of allocations. */
    protected static boolean watching;

    /** Whether the meter needs the counters of the threads that end. */
    protected static volatile boolean keepsEndedThreads;

    /** Whether a snapshot in the middle of a message would disturb the meter. */
    static boolean forbidsSnapshots;

    private static final PostageLock ENDED = new PostageLock();

    private static PostageMessages meter;

    /** What a message is; 0 if there is no meter. */
    private static int unit;

    /** The class of the argument of the message under way; null until it is known. */
    private static Class<?> argument;

    /** The head of the list of ended threads that the meter has not taken yet; null if it is empty. */
    private static PostageThread ended;

    /** To be called just before counting begins. */
    public static void use(PostageMessages messages, int message) {
        meter = messages;
        unit = message;
    }

    /** A message begins. */
    protected abstract void begin();

    /** A message ends. Tasks that it has handed over may still run. */
    protected abstract void end();

    /** Forgets all earlier messages, given how many there were. */
    protected void restart(long messages) {}

    /** A loop or method that may be the message loop has made this many passes, at least half of those planned. */
    protected void pass(int candidate, String place, long iteration) {}

    /** A thread has entered a method, as it does after each {@code new}, or has made an array or a copy. */
    protected void check() {}

    /** Called on entry to a handler. Only the first argument of a message counts, and only by its class. */
    public static void argument(Object value) {
        if (argument == null && value != null && unit != 0) {
            argument = value.getClass();
        }
    }

    /** The class of the first argument since the last call; null if there was none. */
    protected static Class<?> takeArgument() {
        Class<?> type = argument;
        argument = null;
        return type;
    }

    /** The counters of all threads, of which some may have ended. */
    protected static PostageThread[] threads() {
        return PostageThreads.all(true);
    }

    /** A thread's counters are final. It never blocks, because carriers of virtual threads call it too. */
    public static void threadEnds(PostageThread state) {
        Thread self = Thread.currentThread();
        try {
            ENDED.acquire();
            if (keepsEndedThreads && !state.leftMessages) {
                state.nextLeft = ended;
                ended = state;
            }
            state.leftMessages = true;
        } finally {
            if (ENDED.holder == self) {
                ENDED.holder = null;
            }
        }
    }

    /** One of the threads that have ended, each only once; null if none is left. */
    protected static PostageThread takeEndedThread() {
        Thread self = Thread.currentThread();
        try {
            ENDED.acquire();
            PostageThread state = ended;
            if (state != null) {
                ended = state.nextLeft;
                state.nextLeft = null;
            }
            return state;
        } finally {
            if (ENDED.holder == self) {
                ENDED.holder = null;
            }
        }
    }

    @DontInline
    static void mayHaveAllocated() {
        if (PostageThreads.current().primaryCounters == null) {
            PostageThreads.silence();
            try {
                meter.check();
            } finally {
                PostageThreads.endSilence();
            }
        }
    }

    static void begins(int message) {
        if (message == unit) {
            PostageThread state = PostageThreads.mute();
            try {
                meter.begin();
            } finally {
                PostageThreads.unmute(state);
            }
        }
    }

    static void ends(int message) {
        if (message == unit) {
            PostageThread state = PostageThreads.mute();
            try {
                meter.end();
            } finally {
                PostageThreads.unmute(state);
            }
        }
    }

    static void passes(int candidate, String place, long iteration) {
        // the agent itself may be running a class of the JDK that has a main method
        if (unit == ITERATION && PostageThreads.current().primaryCounters == null) {
            PostageThread state = PostageThreads.mute();
            try {
                meter.pass(candidate, place, iteration);
            } finally {
                PostageThreads.unmute(state);
            }
        }
    }

    /** Another loop is now taken for the message loop, after this iteration. */
    static void changesLoop(long iteration) {
        if (unit == ITERATION) {
            PostageThread state = PostageThreads.mute();
            try {
                meter.restart(iteration);
            } finally {
                PostageThreads.unmute(state);
            }
        }
    }

    /** For a listener that the memory of a snapshot would disturb. */
    protected static void forbidSnapshots() {
        forbidsSnapshots = true;
    }
}
