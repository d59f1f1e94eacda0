package dev.postage.agent.library;

import java.util.Optional;

/** Recognises database clients that do not go through JDBC. */
public final class SqlClients {
    private SqlClients() {}

    /**
     * The client that is in use if the program has an instance of this class or interface.
     *
     * @param className binary name with dots
     */
    public static Optional<String> usedThrough(String className) {
        return switch (className) {
            case "io.r2dbc.spi.Statement" -> Optional.of("R2DBC");
            // not its public interfaces, which the Vert.x JDBC client implements too
            case "io.vertx.sqlclient.impl.SocketConnectionBase", "io.vertx.sqlclient.codec.SocketConnectionBase" ->
                Optional.of("the Vert.x SQL client");
            case "com.github.jasync.sql.db.QueryResult" -> Optional.of("jasync-sql");
            default -> Optional.empty();
        };
    }
}
