package dev.postage.agent.boot;

/**
 * Implements the option {@code inside}: a thread is muted except while it runs one of the named methods or their tasks.
 * Work can also reach another thread through a queue of the program's own, so the threads that never call the methods
 * are watched.
 */
public final class PostageInside {
    /** Whether the option is in use. */
    public static boolean on;

    /** Whether Postage has started the JVM, so that it watches the other threads and may wait for their tasks. */
    public static boolean watchesOthers;

    /** A message may take up to this many calls. Each measurement of live memory is a full collection. */
    private static final int MOST_CALLS = 8;

    /** Further calls, as for a warm-up, may number one for this many messages. */
    private static final int EXTRA_CALLS_DIVISOR = 10;

    /** Live memory is measured whenever the outermost calls reach a multiple of this; 0 for never. */
    private static long messages;

    private static long calls;

    private PostageInside() {}

    /** To be called before counting begins. */
    public static void enable(boolean watching, long plannedMessages) {
        on = true;
        watchesOthers = watching;
        messages = plannedMessages;
        PostageTasks.enable();
    }

    /**
     * Called on entry to one of the methods. Calls nest.
     *
     * @param self null for a static method or a constructor
     */
    public static void begins(Object self) {
        PostageThread state = PostageThreads.current().primary();
        if (state.insideDepth == 0) {
            // the loop around the method is left out on purpose
            state.callsInside = true;
            state.outsideCounters = null;
            PostageMainLocals.keepReceiver(self);
            PostageMessages.begins(PostageMessages.CALL);
        }
        setDepth(state, state.insideDepth + 1);
    }

    /** Called when it returns or throws. */
    public static void ends() {
        PostageThread state = PostageThreads.current().primary();
        // 0 for a thread that was inside already when counting began
        if (state.insideDepth > 0) {
            setDepth(state, state.insideDepth - 1);
            if (state.insideDepth == 0) {
                PostageMessages.ends(PostageMessages.CALL);
            }
            if (state.insideDepth == 0 && messages > 0 && mayBeLastCall()) {
                measureMemory();
            }
        }
    }

    private static synchronized boolean mayBeLastCall() {
        calls++;
        return calls % messages == 0 && calls <= MOST_CALLS * messages;
    }

    private static void measureMemory() {
        PostageThread muted = PostageThreads.mute();
        try {
            PostageThreads.hooks.lastCallEnded();
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    /** Whether live memory was measured after the last call, or a few calls before it. */
    public static synchronized boolean endedAsPlanned() {
        return messages > 0
                && calls >= messages
                && calls / messages <= MOST_CALLS
                && calls % messages <= messages / EXTRA_CALLS_DIVISOR;
    }

    /** Starts or stops counting on the current thread, whose counters these are, if the depth leaves or reaches 0. */
    static void setDepth(PostageThread state, int depth) {
        int before = state.insideDepth;
        state.insideDepth = depth;
        if (before == 0 && depth > 0) {
            // an exception in code that is not instrumented may have left a handover open
            PostageTasks.reset(state);
            PostageThreads.endSilence();
        } else if (before > 0 && depth == 0 && PostageThreads.current() == state) {
            PostageThreads.install(outside(state));
        } else if (before > 0 && depth == 0) {
            PostageThreads.silence();
        }
    }

    /** Returns the counters that a thread uses outside the methods. */
    static PostageThread outside(PostageThread state) {
        if (!on) {
            return state;
        }
        PostageThread outside = state.scratchCounters == null ? PostagePages.scratch(state) : state.scratchCounters;
        if (watchesOthers && !PostageTree.on && !state.callsInside) {
            if (state.outsideCounters == null) {
                PostagePages.createOutside(state, outside);
            }
            outside = state.outsideCounters;
        }
        outside.uncountedMethodDepth = 1;
        outside.inUncountedMethod = true;
        return outside;
    }

    /** Returns the current thread's primary counters, unless the agent is at work on it; then its scratch counters. */
    static PostageThread here() {
        PostageThread state = PostageThreads.current();
        return on && state.inUncountedMethod ? state.primaryCounters : state;
    }
}
