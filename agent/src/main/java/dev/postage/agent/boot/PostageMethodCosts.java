package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.Stable;

/**
 * Reports the project's methods, and all counted work, to the current thread's {@link PostageMethodMeter}. A thread has
 * none during one-time work, and while it is muted.
 */
public final class PostageMethodCosts {
    /** Whether this JVM has meters at all. */
    @Stable
    public static boolean on;

    /** Whether the cost of a call leaves out that of the methods with rows which it leads to. */
    @Stable
    public static boolean byLine;

    /** By class number and slot, the column of a meter that it adds to; negative for none. */
    @Stable
    private static byte[][] columns;

    /** Whether {@link #columns} or a meter has run out of room, which makes all costs unreliable. */
    public static boolean overflowed;

    /** A log line that runs more often than this in one outermost call of the main code is taken to be in a loop. */
    private static final int INCIDENTAL_LOG_CALLS = 8;

    /** The instructions that formatting an ordinary log message takes at most. */
    private static final int MOST_FORMATTING = 20_000;

    /**
     * The most instructions that a call of a disabled logger takes. Production would format its message for nothing.
     */
    private static final int DISABLED_LOGGER = 150;

    private PostageMethodCosts() {}

    /** To be called before any class is instrumented, in a JVM with buffers. */
    public static void enable(boolean lines) {
        byLine = lines;
        columns = new byte[4 * PostageHotSlots.MOST_CLASSES][];
        on = true;
    }

    /** Sets the columns of a class's slots, before it can run. */
    public static void describe(int classNumber, byte[] ofSlots) {
        if (classNumber < columns.length) {
            columns[classNumber] = ofSlots;
        } else {
            overflowed = true;
        }
    }

    /** For C2, the column is a constant, so only one addition remains. */
    static void counted(PostageMethodMeter meter, long amount, int classNumber, int slot) {
        byte[] ofSlots = classNumber < columns.length ? columns[classNumber] : null;
        if (meter != null && ofSlots != null) {
            int column = ofSlots[slot];
            if (column == PostageMethodMeter.INSTRUCTIONS) {
                meter.instructions += amount;
            } else if (column == PostageMethodMeter.OBJECTS) {
                meter.objects += amount;
            } else if (column == PostageMethodMeter.ARRAY_BYTES) {
                meter.arrayBytes += amount;
            } else if (column == PostageMethodMeter.INCIDENTAL) {
                meter.instructions += amount;
                if (meter.topHas(PostageMethodMeter.IN_RECORD)) {
                    meter.addRare(column, amount);
                }
            } else if (column > 0) {
                meter.event(column, amount);
                if (column == PostageMethodMeter.FILE_WRITES
                        || column == PostageMethodMeter.SOCKET_WRITES
                        || column == PostageMethodMeter.HTTP_CALLS) {
                    PostageRepeats.changes(PostageRepeats.EFFECT);
                }
                if (column == PostageMethodMeter.HTTP_CALLS) {
                    PostageReads.happens(PostageReads.REQUEST);
                }
            }
        }
    }

    /** SQL statements and their rows are counted directly on their pages. */
    static void sqlEvent(int column) {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null) {
            meter.event(column, 1);
        }
    }

    /** A method begins. Its number is unique in its class. */
    @DontInline
    public static void begins(int classNumber, int number, String name) {
        enter(classNumber, number, name, PostageMethodMeter.CALLS, null);
    }

    /** A method of an anonymous class begins. The family is the method's name without the number of that class. */
    @DontInline
    public static void begins(int classNumber, int number, String name, String family) {
        enter(classNumber, number, name, PostageMethodMeter.CALLS, family);
    }

    /** A lambda of that method begins. */
    @DontInline
    public static void lambdaBegins(int classNumber, int number, String name) {
        enter(classNumber, number, name, PostageMethodMeter.DEFERRED, null);
    }

    private static void enter(int classNumber, int number, String name, int counted, String family) {
        PostageThread state = PostageThreads.current();
        PostageMethodMeter meter = state.methodMeter == null ? startBackground(state) : state.methodMeter;
        if (meter != null) {
            boolean fromScaffolding = meter.paused;
            if (family == null) {
                meter.enter(classNumber, number, name, counted, 0);
            } else {
                meter.enterFamily(classNumber, number, name, counted, family);
            }
            if (fromScaffolding) {
                PostageScaffolding.follow(state);
            }
        }
    }

    /** Gives a thread its own meter when it first runs main code for no test or request. Null if it gets none. */
    private static PostageMethodMeter startBackground(PostageThread state) {
        if (state.primaryCounters == null && state.sheet == null && state.oneTimeDepth == 0) {
            PostageThread muted = PostageThreads.mute();
            try {
                PostageThreads.hooks.backgroundBegins(state);
            } finally {
                PostageThreads.unmute(muted);
            }
        }
        return state.methodMeter;
    }

    /** A method is about to make a call. If its previous call is still open, that has thrown. */
    @DontInline
    public static void callBegins(int classNumber, int number, String name) {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null) {
            if (meter.topHas(PostageMethodMeter.CALL_SITE)) {
                meter.pop(true);
            }
            meter.enter(classNumber, number, name, PostageMethodMeter.CALLS, PostageMethodMeter.CALL_SITE);
        }
    }

    /** A method, lambda or call ends. */
    @DontInline
    public static void ends(int classNumber, int number, boolean thrown) {
        PostageThread state = PostageThreads.current();
        PostageMethodMeter meter = state.methodMeter;
        if (meter != null) {
            boolean inScaffolding = meter.paused;
            meter.leave(meter.find(classNumber, number), thrown);
            if (inScaffolding || meter.topHas(PostageMethodMeter.SCAFFOLDING)) {
                PostageScaffolding.follow(state);
            }
            if (thrown) {
                unwinds();
            }
        }
    }

    /** A constructor calls {@code super(...)} or {@code this(...)}, which no exception handler can cover. */
    public static void superCallBegins() {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null) {
            meter.setFlag(PostageMethodMeter.IN_SUPER_CALL, true);
        }
    }

    /** That call has returned. If it caught an exception on the way, the constructor resumes. */
    public static void superCallEnds(int classNumber, int number, boolean ofTests) {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null && meter.topHas(PostageMethodMeter.IN_SUPER_CALL)) {
            meter.setFlag(PostageMethodMeter.IN_SUPER_CALL, false);
        } else if (meter != null && meter.find(classNumber, number) != 0) {
            meter.push(meter.find(classNumber, number), ofTests ? PostageScaffolding.FRAME : 0);
            PostageScaffolding.follow(PostageThreads.current());
        }
    }

    /** An exception has left a method. Constructors that wait for it would never report their end. */
    static void unwinds() {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        while (meter != null && meter.topHas(PostageMethodMeter.IN_SUPER_CALL)) {
            meter.pop(true);
            PostageScaffolding.follow(PostageThreads.current());
            if (!meter.hasMainFrames()) {
                PostageRepeats.endMessage(PostageThreads.current());
            }
        }
    }

    /** A method is about to format a string. */
    @DontInline
    public static void textBegins() {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null) {
            meter.startStopwatch();
        }
    }

    /** A method is about to call a logger. */
    @DontInline
    public static void logBegins() {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null) {
            meter.startStopwatch();
            meter.setFlag(PostageMethodMeter.IN_LOGGER, true);
        }
    }

    /** The string has been formatted. */
    @DontInline
    public static void formatEnds() {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null) {
            var unused = meter.swapFormatting(meter.stopStopwatch());
        }
    }

    /**
     * The logger has returned. Its work is incidental, but not that of any main code which it has called.
     *
     * @param number identifies the call in its class
     */
    @DontInline
    public static void logEnds(int classNumber, int number, boolean afterFormatting) {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null) {
            meter.setFlag(PostageMethodMeter.IN_LOGGER, false);
            long logging = meter.stopStopwatch();
            long formatting = meter.swapFormatting(0);
            // the test runner's stream costs nothing
            boolean written = logging == 0 || logging > DISABLED_LOGGER;
            if (countLogCall(meter, classNumber, number) <= INCIDENTAL_LOG_CALLS) {
                boolean ordinary = afterFormatting && written && formatting <= MOST_FORMATTING;
                meter.addRare(PostageMethodMeter.INCIDENTAL, logging + (ordinary ? formatting : 0));
            }
        }
    }

    /** Returns how often the log line has run in the current message. It keeps that in a row without a name. */
    private static long countLogCall(PostageMethodMeter meter, int classNumber, int number) {
        int latestMessage = meter.rowFor(classNumber, number, "") + PostageMethodMeter.INSTRUCTIONS;
        int times = latestMessage + 1;
        meter.cells[times] = meter.cells[latestMessage] == meter.message ? meter.cells[times] + 1 : 1;
        meter.cells[latestMessage] = meter.message;
        return meter.cells[times];
    }

    /** A generated method of a record is about to make its only call. */
    @DontInline
    public static void recordCallBegins() {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null) {
            meter.setFlag(PostageMethodMeter.IN_RECORD, true);
        }
    }

    /** A method is about to wait or poll for input. */
    @DontInline
    public static void turnBegins() {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null && meter.ofSlice) {
            meter.message++;
            PostageRepeats.endMessage(PostageThreads.current());
            meter.addRare(PostageMethodMeter.TURNS, 1);
        }
    }
}
