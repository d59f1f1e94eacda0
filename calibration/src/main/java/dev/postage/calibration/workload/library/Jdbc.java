package dev.postage.calibration.workload.library;

import com.zaxxer.hikari.HikariDataSource;
import dev.postage.calibration.workload.Workload;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** An in-memory H2 database behind HikariCP. Each message borrows a connection. */
final class Jdbc {
    private static final int ROWS = 1_024;

    private Jdbc() {}

    static Workload select() throws SQLException {
        HikariDataSource pool = pool("select");
        Workload selecting = index -> {
            try (Connection connection = pool.getConnection();
                    PreparedStatement select =
                            connection.prepareStatement("SELECT sku, quantity FROM stock WHERE id BETWEEN ? AND ?")) {
                select.setInt(1, 1 + index * 50);
                select.setInt(2, 1 + index * 51);
                return sumOfRows(select);
            }
        };
        return selecting.closing(pool);
    }

    static Workload update() throws SQLException {
        HikariDataSource pool = pool("update");
        Workload updating = index -> {
            try (Connection connection = pool.getConnection();
                    PreparedStatement update =
                            connection.prepareStatement("UPDATE stock SET quantity = 100 - quantity WHERE id = ?")) {
                update.setInt(1, 1 + index * 50);
                return update.executeUpdate();
            }
        };
        return updating.closing(pool);
    }

    static Workload borrow() throws SQLException {
        HikariDataSource pool = pool("borrow");
        Workload borrowing = index -> {
            try (Connection connection = pool.getConnection()) {
                return connection.getAutoCommit() ? 1 : 0;
            }
        };
        return borrowing.closing(pool);
    }

    private static long sumOfRows(PreparedStatement select) throws SQLException {
        long sum = 0;
        try (ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
                sum += rows.getString(1).length() + rows.getInt(2);
            }
        }
        return sum;
    }

    private static HikariDataSource pool(String database) throws SQLException {
        HikariDataSource pool = new HikariDataSource();
        pool.setDriverClassName("org.h2.Driver");
        pool.setJdbcUrl("jdbc:h2:mem:" + database);
        pool.setMaximumPoolSize(1);
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE stock (id INT PRIMARY KEY, sku VARCHAR(20), quantity INT)");
            statement.execute("INSERT INTO stock SELECT x, 'SKU-' || x, MOD(x, 40) FROM SYSTEM_RANGE(1, " + ROWS + ")");
        }
        return pool;
    }
}
