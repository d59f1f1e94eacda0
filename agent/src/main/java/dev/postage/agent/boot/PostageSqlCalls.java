package dev.postage.agent.boot;

import java.lang.ref.WeakReference;

/**
 * The JDBC calls that one thread is in; used by that thread only. They are tracked while the thread is muted too, because a
 * statement that is prepared then may be executed later, when it counts.
 */
final class PostageSqlCalls {
    /** How many methods that look like JDBC's are on the stack. */
    private int depth;

    /** The depth of the outermost call that executes, commits or manages; 0 if there is none. Nothing counts inside it. */
    private int outermost;

    /** Whether a caller has already counted the call that is about to begin. */
    private boolean announced;

    /** The statement that the outermost call executes, or null. */
    private PostageStatement executing;

    /** The innermost statement that is being created, or null. */
    private PostageStatement creating;

    /** The item of the call that was counted last; negative if that was not a statement. */
    private int countedItem = -1;

    /** The depth of the outermost {@code ResultSet.next}; 0 if there is none. */
    private int advancing;

    /** The latest result of {@code getGeneratedKeys}, which no query has returned; null if there is none. */
    private WeakReference<Object> generatedKeys;

    private PostageSqlCalls() {}

    static PostageSqlCalls current() {
        PostageThread thread = PostageThreads.current().primary();
        return thread.sqlCalls == null ? addTo(thread) : thread.sqlCalls;
    }

    private static PostageSqlCalls addTo(PostageThread thread) {
        // muted, so that the bytes count as the agent's
        PostageThread state = PostageThreads.mute();
        try {
            thread.sqlCalls = new PostageSqlCalls();
            return thread.sqlCalls;
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** The item of the statement that the thread is executing; negative if there is none. */
    int runningItem() {
        return announced || outermost != 0 ? countedItem : -1;
    }

    /** A caller is about to call a JDBC method. */
    void announce(Object receiver, String sql, int operation, long[] counts, int slot) {
        announced = false;
        PostageStatement statement = operation < PostageSql.CREATE ? PostageOpenStatements.find(receiver) : null;
        boolean counting = beginsOutermost(operation);
        if (counting) {
            count(receiver, statement, sql, operation, counts, slot);
        }
        updateBatch(statement, sql, operation);
        announced = counting;
    }

    /** The call has returned. If its callee is not instrumented, the announcement is still there. */
    void endAnnouncement() {
        announced = false;
    }

    /** A JDBC method is entered. */
    void enter(Object receiver, String sql, int operation, long[] counts, int slot) {
        if (operation == PostageSql.CREATE) {
            beginCreating(sql);
        } else {
            PostageStatement statement = operation < PostageSql.CREATE ? PostageOpenStatements.find(receiver) : null;
            boolean counting = beginsOutermost(operation);
            if (counting && !announced) {
                count(receiver, statement, sql, operation, counts, slot);
            }
            updateBatch(statement, sql, operation);
            if (counting) {
                beginOutermost(receiver, statement);
            }
        }
        depth++;
    }

    /** {@code ResultSet.next} is entered. */
    void enterNext() {
        depth++;
        advancing = advancing == 0 ? depth : advancing;
    }

    /** A caller has got a row. It counts unless that caller is a wrapper, or a driver at work on another call. */
    void readRow(Object rows, long[] counts, int slot) {
        if (advancing == 0
                && outermost == 0
                && creating == null
                && PostageThreads.current().primaryCounters == null
                && !areGeneratedKeys(rows)) {
            counts[slot]++;
            PostageMethodCosts.sqlEvent(PostageMethodMeter.ROWS);
        }
    }

    private boolean areGeneratedKeys(Object rows) {
        if (generatedKeys == null) {
            return false;
        }
        PostageThread state = PostageThreads.mute();
        try {
            return generatedKeys.get() == rows;
        } finally {
            PostageThreads.unmute(state);
        }
    }

    void noteGeneratedKeys(Object rows) {
        PostageThread state = PostageThreads.mute();
        try {
            generatedKeys = new WeakReference<>(rows);
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** A method is entered that only has the name of a JDBC method. */
    void enterOther() {
        depth++;
    }

    /** The innermost of those methods ends, possibly with a statement as its result. */
    void leave(Object created) {
        if (creating != null && created != null) {
            PostageOpenStatements.add(created, creating);
        }
        if (creating != null && creating.depth == depth) {
            creating = creating.endCreation();
        }
        if (outermost == depth) {
            endOutermost();
        }
        if (advancing == depth) {
            advancing = 0;
        }
        depth--;
    }

    /** The statement for a text: the one that a wrapper further out is creating if it has passed its text on, or else a new one. */
    PostageStatement statementFor(String sql) {
        return creating != null && creating.isCreatedFrom(sql) ? creating : PostageStatement.of(sql);
    }

    private void beginCreating(String sql) {
        PostageStatement statement = statementFor(sql);
        if (statement != creating) {
            statement.beginCreation(sql, depth + 1, creating);
            creating = statement;
        }
    }

    private boolean beginsOutermost(int operation) {
        return outermost == 0
                && operation != PostageSql.ADD_BATCH
                && operation != PostageSql.CLEAR_BATCH
                && isWatched();
    }

    /** Whether the thread is counted, or at least watched as one that takes its work from a queue. */
    private static boolean isWatched() {
        PostageThread state = PostageThreads.current();
        return state.primaryCounters == null || state == state.primaryCounters.outsideCounters;
    }

    private void beginOutermost(Object receiver, PostageStatement statement) {
        if (statement != null && statement.executedThrough == null) {
            statement.executedThrough = receiver;
            executing = statement;
        }
        announced = false;
        outermost = depth + 1;
    }

    private void endOutermost() {
        if (executing != null) {
            executing.executedThrough = null;
            executing = null;
        }
        outermost = 0;
    }

    /** @param statement null for a connection, and for a statement whose creation was not seen */
    private void count(
            Object receiver, PostageStatement statement, String sql, int operation, long[] counts, int slot) {
        countedItem = -1;
        if (operation == PostageSql.COMMIT) {
            counts[slot]++;
        } else if (operation != PostageSql.MANAGE && (statement == null || !statement.isHandedOverTo(receiver))) {
            int item = itemOf(statement, sql, operation);
            if (item != PostageStatement.EMPTY_BATCH) {
                PostageItems.increment(counts, slot, item);
                PostageMethodCosts.sqlEvent(PostageMethodMeter.STATEMENTS);
                PostageReads.happens(item);
                PostageRepeats.executes(statement, sql);
                countedItem = item;
            }
        }
    }

    private static int itemOf(PostageStatement statement, String sql, int operation) {
        if (statement == null || sql != null) {
            return PostageStatement.itemOf(sql);
        }
        return operation == PostageSql.EXECUTE_BATCH ? statement.batch : statement.item();
    }

    private static void updateBatch(PostageStatement statement, String sql, int operation) {
        if (statement == null || operation == PostageSql.EXECUTE) {
            return;
        }
        if (operation != PostageSql.ADD_BATCH) {
            statement.batch = PostageStatement.EMPTY_BATCH;
        } else if (statement.batch == PostageStatement.EMPTY_BATCH) {
            statement.batch = itemOf(statement, sql, operation);
        }
    }
}
