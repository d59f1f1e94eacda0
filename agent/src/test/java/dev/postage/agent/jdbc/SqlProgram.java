package dev.postage.agent.jdbc;

import java.lang.ref.WeakReference;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Uses an in-process H2 in awkward ways. Each case names its statement with a column alias. */
public final class SqlProgram {
    private static Connection connection;
    private static PreparedStatement preparedEarly;

    private SqlProgram() {}

    /** The argument is the number of units. */
    public static void main(String[] arguments) throws Exception {
        connection = DriverManager.getConnection("jdbc:h2:mem:");
        try (Statement statement = connection.createStatement()) {
            statement.execute("create table t (a int)");
            statement.execute("create alias stored for '" + SqlProgram.class.getName() + ".stored'");
        }
        connection.setAutoCommit(false);
        preparedEarly = connection.prepareStatement("select 1 as early");
        for (int i = Integer.parseInt(arguments[0]); i > 0; i--) {
            unit(i);
        }
        requireCollected(new WeakReference<>(connection.prepareStatement("select 1 as unclosed")));
    }

    private static void requireCollected(WeakReference<PreparedStatement> statement) {
        System.gc();
        if (statement.get() != null) {
            throw new AssertionError("a statement is kept alive");
        }
    }

    static void unit(int number) throws Exception {
        preparedEarly.execute();
        plain(number);
        batches();
        wrapped();
        failing();
        threads();
        new NoStatement().execute("select 1 as never");
        new NoStatement().commit();
    }

    private static void plain(int number) throws SQLException {
        try (Statement statement = connection.createStatement();
                CallableStatement call = connection.prepareCall("call stored()")) {
            for (int i = 0; i < 3; i++) {
                statement
                        .executeQuery("select 'secret', " + (number - i) + " as repeated")
                        .close();
            }
            call.execute();
        }
        connection.commit();
    }

    /** A stored procedure, whose statement is the database's own work. */
    public static void stored(Connection inner) throws SQLException {
        try (Statement statement = inner.createStatement()) {
            statement.execute("select 1 as internal");
        }
    }

    private static void batches() throws SQLException {
        try (Statement statement = connection.createStatement();
                PreparedStatement insert = connection.prepareStatement("insert into t values (?)")) {
            for (int i = 0; i < 3; i++) {
                insert.setInt(1, i);
                insert.addBatch();
            }
            insert.executeBatch();
            insert.executeBatch();
            statement.addBatch("update t set a = 0");
            statement.clearBatch();
            statement.addBatch("delete from t where a = 1");
            statement.addBatch("delete from t");
            statement.executeLargeBatch();
        }
    }

    private static void wrapped() throws Exception {
        Connection twice = wrap(Connection.class, wrap(Connection.class, connection, false), false);
        try (PreparedStatement proxied = twice.prepareStatement("select 1 as proxied");
                PreparedStatement unwrapped = twice.prepareStatement("select 1 as unwrapped");
                PreparedStatement reflected = connection.prepareStatement("select 1 as reflected")) {
            proxied.execute();
            unwrapped.unwrap(PreparedStatement.class).execute();
            PreparedStatement.class.getMethod("execute").invoke(reflected);
        }
        twice.commit();
        twice.rollback();
    }

    private static void failing() throws SQLException {
        try (Statement statement = wrap(Connection.class, connection, false).createStatement()) {
            try {
                statement.execute("select 1 from missing");
            } catch (SQLException expected) {
                statement.execute("select 1 as retried");
            }
        }
    }

    private static void threads() throws Exception {
        Connection handingOver = wrap(Connection.class, connection, true);
        try (PreparedStatement elsewhere = connection.prepareStatement("select 1 as elsewhere");
                PreparedStatement handedOver = handingOver.prepareStatement("select 1 as handed_over")) {
            onNewThread(elsewhere::execute);
            handedOver.execute();
        }
    }

    /** A tracing wrapper, or one that enforces a timeout by executing on another thread. */
    private static <T> T wrap(Class<T> type, Object target, boolean handsOver) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            try {
                Object result = handsOver && method.getName().equals("execute")
                        ? onNewThread(() -> method.invoke(target, arguments))
                        : method.invoke(target, arguments);
                return Statement.class.isAssignableFrom(method.getReturnType())
                        ? wrap(method.getReturnType(), result, handsOver)
                        : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return type.cast(Proxy.newProxyInstance(SqlProgram.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Object onNewThread(Callable<Object> work) throws InterruptedException, ExecutionException {
        FutureTask<Object> task = new FutureTask<>(work);
        Thread thread = new Thread(task, "worker");
        thread.start();
        thread.join();
        return task.get();
    }

    /** Has methods like JDBC's, as the script runners and transactions of frameworks do. */
    public static final class NoStatement {
        /** Runs another statement than the one it is given. */
        public boolean execute(String sql) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                return statement.execute("select 1 as inside_lookalike");
            }
        }

        /** Does nothing. */
        public void commit() throws SQLException {}
    }
}
