package dev.postage.agent.probe.sql;

import dev.postage.agent.boot.PostageSql;

/** Recognises the methods of {@code Statement}, {@code Connection} and {@code ResultSet} by name and descriptor. */
final class JdbcMethods {
    /** Stands for any other method. */
    static final int NONE = -1;

    private static final String SQL = "(Ljava/lang/String;";

    private JdbcMethods() {}

    /** One of the operations of {@link PostageSql}, or {@link #NONE}. Drivers may narrow the return type, so any is accepted. */
    static int operation(String name, String descriptor) {
        boolean plain = descriptor.startsWith("()");
        return switch (name) {
            case "execute", "executeQuery", "executeUpdate", "executeLargeUpdate" ->
                plain || takesSql(descriptor) ? PostageSql.EXECUTE : NONE;
            case "executeBatch", "executeLargeBatch" -> plain ? PostageSql.EXECUTE_BATCH : NONE;
            case "addBatch" -> plain || takesSql(descriptor) ? PostageSql.ADD_BATCH : NONE;
            case "clearBatch" -> plain ? PostageSql.CLEAR_BATCH : NONE;
            case "close" -> plain ? PostageSql.CLOSE : NONE;
            case "createStatement" -> returnsObject(descriptor) ? PostageSql.CREATE : NONE;
            case "prepareStatement", "prepareCall" ->
                takesSql(descriptor) && returnsObject(descriptor) ? PostageSql.CREATE : NONE;
            case "next" -> descriptor.equals("()Z") ? PostageSql.NEXT : NONE;
            case "commit" -> plain ? PostageSql.COMMIT : NONE;
            case "isValid", "setAutoCommit", "rollback", "setSavepoint", "releaseSavepoint" -> PostageSql.MANAGE;
            default -> NONE;
        };
    }

    /** Whether the first parameter is a string. */
    static boolean takesSql(String descriptor) {
        return descriptor.startsWith(SQL);
    }

    /** Whether the type with this internal name is one of the interfaces that declare those methods. */
    static boolean isJdbcInterface(String owner) {
        return switch (owner) {
            case "java/sql/Connection",
                    "java/sql/Statement",
                    "java/sql/PreparedStatement",
                    "java/sql/CallableStatement" -> true;
            default -> false;
        };
    }

    private static boolean returnsObject(String descriptor) {
        return descriptor.endsWith(";");
    }
}
