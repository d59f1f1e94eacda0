package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.DontInline;

/**
 * What instrumented code calls around the methods of JDBC. Pools, proxies and tracing pass one call through several objects, so
 * only the outermost call counts.
 *
 * <p>Both sides of a call report it. The caller knows that the receiver is a JDBC object even if the driver is excluded from
 * counting, and is where a user looks for a statement. The callee knows when the call ends, also by an exception, and sees calls that
 * come through reflection or through a driver's own types.
 */
public final class PostageSql {
    /** {@code execute}, {@code executeQuery} and the other methods that run one statement. */
    public static final int EXECUTE = 0;

    /** {@code executeBatch} and {@code executeLargeBatch}. */
    public static final int EXECUTE_BATCH = 1;

    /** {@code Statement.addBatch}. */
    public static final int ADD_BATCH = 2;

    /** {@code Statement.clearBatch}. */
    public static final int CLEAR_BATCH = 3;

    /** {@code Statement.close}. */
    public static final int CLOSE = 4;

    /** The methods that create a statement. This and the following operations belong to a connection. */
    public static final int CREATE = 5;

    /** {@code Connection.commit}. */
    public static final int COMMIT = 6;

    /** Methods such as {@code isValid} and {@code setAutoCommit}, which drivers may implement with statements and commits. */
    public static final int MANAGE = 7;

    /** {@code ResultSet.next}. */
    public static final int NEXT = 8;

    /** The slot in a statement's page for the microseconds that it waited for the database. Slot 0 counts its executions. */
    public static final int MICROS_SLOT = 1;

    /** The interfaces of {@code java.sql}; null until the program has loaded them. */
    private static Class<?> statementType;

    private static Class<?> connectionType;
    private static Class<?> resultSetType;

    private PostageSql() {}

    /** Initialises the classes that count SQL. Must be called before the program starts. */
    public static void initialize() {
        Class<?>[] classes = {
            PostageItems.class, PostageSqlCalls.class, PostageStatement.class, PostageOpenStatements.class
        };
        for (int i = 0; i < classes.length; i++) {
            Unsafe.getUnsafe().ensureClassInitialized(classes[i]);
        }
    }

    /**
     * Called before a call that executes, commits or changes a batch; {@link #afterCall} follows unless it throws.
     *
     * @param sql the argument, or null if the method takes none
     * @param counts the caller's counters; null if the operation counts nothing
     */
    @DontInline
    public static void beforeCall(Object receiver, String sql, int operation, long[] counts, int slot) {
        if (receiver != null) {
            PostageSqlCalls.current().announce(receiver, sql, operation, counts, slot);
        }
    }

    /** Called when that call has returned. */
    @DontInline
    public static void afterCall() {
        PostageSqlCalls.current().endAnnouncement();
    }

    /**
     * Called by a caller that has obtained a statement from a connection.
     *
     * @param sql null for {@code createStatement}
     */
    @DontInline
    public static void created(Object statement, String sql) {
        // usually the callee has just registered it
        if (statement != null && !PostageOpenStatements.isRecent(statement)) {
            PostageOpenStatements.add(statement, PostageSqlCalls.current().statementFor(sql));
        }
    }

    /**
     * Called on entry to a method that looks like one of JDBC's, with the parameters of {@link #beforeCall}; {@link #leave} must
     * follow.
     */
    @DontInline
    public static void enter(Object receiver, String sql, int operation, long[] counts, int slot) {

        if (operation == NEXT && isResultSet(receiver)) {
            PostageSqlCalls.current().enterNext();
        } else if (operation != NEXT && (operation >= CREATE ? isConnection(receiver) : isStatement(receiver))) {
            PostageSqlCalls.current().enter(receiver, sql, operation, counts, slot);
        } else {
            PostageSqlCalls.current().enterOther();
        }
    }

    /**
     * Called when that method returns or throws.
     *
     * @param created the result of a method that creates statements; otherwise null
     */
    @DontInline
    public static void leave(Object created) {
        PostageSqlCalls.current().leave(created != null && isStatement(created) ? created : null);
    }

    /**
     * Called by a caller of {@code ResultSet.next} with the result, and with the place for the rows in its counters.
     */
    @DontInline
    public static void advanced(boolean found, Object rows, long[] counts, int slot) {
        if (found) {
            PostageSqlCalls.current().readRow(rows, counts, slot);
        }
    }

    /** Called by a caller of {@code getGeneratedKeys} with the result. */
    @DontInline
    public static void gotGeneratedKeys(Object rows) {
        PostageSqlCalls.current().noteGeneratedKeys(rows);
    }

    /** Called on entry to a {@code close} method. */
    @DontInline
    public static void closes(Object receiver) {
        if (isStatement(receiver)) {
            PostageOpenStatements.remove(receiver);
        }
    }

    // An instanceof in the instrumented class would load the interface, or at least ask that class's loader for it.
    private static boolean isStatement(Object object) {
        if (statementType == null) {
            statementType = ifLoaded("java.sql.Statement");
        }
        Class<?> type = statementType;
        return type != null && type.isInstance(object);
    }

    private static boolean isConnection(Object object) {
        if (connectionType == null) {
            connectionType = ifLoaded("java.sql.Connection");
        }
        Class<?> type = connectionType;
        return type != null && type.isInstance(object);
    }

    private static boolean isResultSet(Object object) {
        if (resultSetType == null) {
            resultSetType = ifLoaded("java.sql.ResultSet");
        }
        Class<?> type = resultSetType;
        return type != null && type.isInstance(object);
    }

    private static Class<?> ifLoaded(String name) {
        PostageThread state = PostageThreads.mute();
        try {
            return PostageThreads.hooks.loadedPlatformClass(name);
        } finally {
            PostageThreads.unmute(state);
        }
    }
}
