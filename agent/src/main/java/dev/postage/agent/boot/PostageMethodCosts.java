package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.Stable;

/**
 * Reports the project's methods, and all counted work, to the current thread's {@link PostageMethodMeter}. A thread has
 * none outside tests and requests, during one-time work, and while it is muted.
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

    /** Whether the JVM has loaded more classes than that table holds, which makes all costs unreliable. */
    public static boolean overflowed;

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
            } else if (column > 0) {
                meter.event(column, amount);
            }
        }
    }

    /** SQL statements are counted directly on their pages. */
    static void executesStatement() {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null) {
            meter.event(PostageMethodMeter.STATEMENTS, 1);
        }
    }

    /** A method begins. Its number is unique in its class. */
    @DontInline
    public static void begins(int classNumber, int number, String name) {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null) {
            meter.enter(classNumber, number, name, PostageMethodMeter.CALLS, 0);
        }
    }

    /** A lambda of that method begins. */
    @DontInline
    public static void lambdaBegins(int classNumber, int number, String name) {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null) {
            meter.enter(classNumber, number, name, PostageMethodMeter.DEFERRED, 0);
        }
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
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null) {
            meter.leave(meter.find(classNumber, number), thrown);
            if (thrown) {
                unwinds();
            }
        }
    }

    /** A constructor calls {@code super(...)} or {@code this(...)}, which no exception handler can cover. */
    public static void superCallBegins() {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null) {
            meter.toggle(PostageMethodMeter.IN_SUPER_CALL);
        }
    }

    /** That call has returned. If it caught an exception on the way, the constructor resumes. */
    public static void superCallEnds(int classNumber, int number) {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null && meter.topHas(PostageMethodMeter.IN_SUPER_CALL)) {
            meter.toggle(PostageMethodMeter.IN_SUPER_CALL);
        } else if (meter != null && meter.find(classNumber, number) != 0) {
            meter.push(meter.find(classNumber, number), 0);
        }
    }

    /** An exception has left a method. Constructors that wait for it would never report their end. */
    static void unwinds() {
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        while (meter != null && meter.topHas(PostageMethodMeter.IN_SUPER_CALL)) {
            meter.pop(true);
        }
    }
}
