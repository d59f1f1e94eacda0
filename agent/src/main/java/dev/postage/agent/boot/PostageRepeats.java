package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;

/**
 * Shows the calls of the user's code to a watcher, which looks for work that is done twice. Each thread has its own.
 * Methods and calls are identified by the number of their class, and a number within it. A method that returns a
 * watcher wants the operands, followed by {@link #ready}; it returns null otherwise.
 */
public abstract class PostageRepeats {
    /** Something that must happen each time, such as output, or whose result may differ each time. */
    public static final int EFFECT = 1;

    /** Something after which no earlier result need still be valid, such as a wait or an update of the database. */
    public static final int BARRIER = 2;

    /** Setting a field, or overwriting an array or a collection. */
    public static final int STORE = 3;

    /** Taking a lock. */
    public static final int LOCK = 4;

    /** Makes the threads' watchers; null if this JVM has none. */
    public static PostageRepeats first;

    /** How many watchers are active. Most of the time none is, and no thread has to look for its own. */
    protected static int activeWatchers;

    /** Whether the thread is in a message that it watches. */
    protected boolean active;

    /** The {@link #key} of the outermost method of the current message; 0 between messages. */
    protected long root;

    protected static long key(int classNumber, int number) {
        return (long) classNumber << Integer.SIZE | number + 1;
    }

    /** The current thread's watcher if it is active, or else null. */
    private static PostageRepeats watching() {
        return activeWatchers == 0 ? null : findActive();
    }

    @DontInline
    private static PostageRepeats findActive() {
        PostageThread state = PostageThreads.current();
        return state.repeats != null && state.repeats.active && isCounted(state) ? state.repeats : null;
    }

    /**
     * Whether a method's entry and exit need not be reported. In a message that is not watched, only the calls of its
     * outermost method matter.
     */
    private static boolean ignores(int classNumber, int number) {
        PostageRepeats watcher = PostageThreads.current().repeats;
        return watcher != null && !watcher.active && watcher.root != 0 && watcher.root != key(classNumber, number);
    }

    private static boolean isCounted(PostageThread state) {
        return state.methodMeter != null || (state.pathTracker != null && !PostagePathBudget.isWarmingUp());
    }

    /** A method begins. */
    public static PostageRepeats enters(int classNumber, int number) {
        return ignores(classNumber, number) ? null : reportEntry(classNumber, number);
    }

    @DontInline
    private static PostageRepeats reportEntry(int classNumber, int number) {
        PostageThread state = PostageThreads.current();
        if (first == null || !isCounted(state)) {
            return null;
        }
        if (state.repeats == null) {
            state.repeats = first.forThread();
        }
        return state.repeats.methodBegins(classNumber, number) ? state.repeats : null;
    }

    /** The method that {@link #enters} reported returns or throws. */
    public static void leaves(int classNumber, int number) {
        if (!ignores(classNumber, number)) {
            reportExit(classNumber, number);
        }
    }

    @DontInline
    private static void reportExit(int classNumber, int number) {
        PostageThread state = PostageThreads.current();
        if (state.repeats != null && isCounted(state)) {
            state.repeats.methodEnds(classNumber, number);
        }
    }

    /** A call is about to be made. Its traits are those of {@code counts.RepeatedCall}. */
    public static PostageRepeats calls(int classNumber, int number, String name, int traits) {
        PostageRepeats watcher = watching();
        return watcher != null && watcher.callBegins(classNumber, number, name, traits) ? watcher : null;
    }

    public static PostageRepeats operand(PostageRepeats watcher, Object value) {
        return watcher == null ? null : watcher.add(value, 0);
    }

    public static PostageRepeats operand(PostageRepeats watcher, long value) {
        return watcher == null ? null : watcher.add(null, value);
    }

    /** Converts a floating-point number for the other methods. The callee is native, and so not counted. */
    public static long bits(double value) {
        return Double.doubleToRawLongBits(value);
    }

    public static void ready(PostageRepeats watcher) {
        if (watcher != null) {
            watcher.operandsEnd();
        }
    }

    /** A call has returned an object, or nothing. */
    public static void returned(Object result, int classNumber, int number) {
        PostageRepeats watcher = watching();
        if (watcher != null) {
            watcher.callEnds(classNumber, number, result, 0);
        }
    }

    /** A call has returned a number. */
    public static void returned(long result, int classNumber, int number) {
        PostageRepeats watcher = watching();
        if (watcher != null) {
            watcher.callEnds(classNumber, number, null, result);
        }
    }

    /** The user's code has read this object from a static field, and may now change it. */
    public static void readsStatic(Object value) {
        PostageRepeats watcher = watching();
        if (watcher != null) {
            watcher.shares(value);
        }
    }

    /** The user's code has read this primitive value from a static field. */
    public static void readsStatic(long value) {
        PostageRepeats watcher = watching();
        if (watcher != null) {
            watcher.shares(value);
        }
    }

    /** Reports a kind of change, such as a {@link #STORE}. */
    public static void changes(int kind) {
        PostageRepeats watcher = watching();
        if (watcher != null) {
            watcher.change(kind);
        }
    }

    /** A file or resource is about to be opened: a {@code String}, {@code Path} or {@code ZipEntry}. */
    static void opens(Object file) {
        PostageRepeats watcher = watching();
        if (watcher != null) {
            watcher.file(file);
        }
    }

    /** Ends the thread's message, even if its outermost method has not reported its end. */
    static void endMessage(PostageThread state) {
        if (state.repeats != null) {
            state.repeats.messageEnds();
        }
    }

    /** A parameter of a prepared statement is set to an object, or else to a number. */
    public static void parameter(Object receiver, int index, Object value, long number) {
        PostageRepeats watcher = watching();
        PostageStatement statement = watcher == null || receiver == null ? null : PostageOpenStatements.find(receiver);
        if (statement != null && statement.query != null) {
            statement.query[index > 0 && index < statement.query.length ? index : 0] = watcher.digest(value, number);
        }
    }

    /** A statement is executed, with this text unless it is null. The statement may be null too. */
    static void executes(PostageStatement statement, String sql) {
        PostageRepeats watcher = watching();
        if (watcher != null) {
            watcher.statement(sql != null ? watcher.query(sql) : statement == null ? null : statement.query);
        }
    }

    /** A number that grows by the instructions of the call that the current thread is about to make or has made. */
    protected static long instructions() {
        PostageThread state = PostageThreads.current().primary();
        if (state.methodMeter != null) {
            return state.methodMeter.instructions;
        }
        PostageTreeNode top = state.pathTracker.current;
        long sum = 0;
        for (PostageTreeNode node = top.firstChild(), next; node != null; node = next) {
            sum += node.counts.length > 1 ? node.counts[1] : 0;
            for (next = node.firstChild(); next == null && node != top; node = node.caller) {
                next = node.nextSibling();
            }
        }
        return sum;
    }

    protected abstract PostageRepeats forThread();

    protected abstract boolean methodBegins(int classNumber, int number);

    protected abstract void methodEnds(int classNumber, int number);

    protected abstract void messageEnds();

    protected abstract boolean callBegins(int classNumber, int number, String name, int traits);

    protected abstract PostageRepeats add(Object operand, long number);

    protected abstract void operandsEnd();

    protected abstract void callEnds(int classNumber, int number, Object result, long resultNumber);

    protected abstract void shares(Object value);

    protected abstract void shares(long value);

    protected abstract void change(int kind);

    protected abstract void file(Object file);

    /** The digest of a query's parameter; 0 if not all of it can be seen. */
    protected abstract long digest(Object value, long number);

    /** The digest of a query's text, followed by a 0 for each parameter; null for other statements. Thread-safe. */
    protected abstract long[] query(String sql);

    protected abstract void statement(long[] query);

    /** The findings of all threads, for the counts file. */
    public abstract String findings();
}
