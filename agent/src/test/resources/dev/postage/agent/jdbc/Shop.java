import com.zaxxer.hikari.HikariDataSource;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;

/** Talks to PostgreSQL in three ways. The arguments are the number of units and the JDBC URL. */
public final class Shop {
    private static Connection direct;
    private static HikariDataSource pool;
    private static SessionFactory sessions;

    @Entity(name = "Customer")
    @Table(name = "customers")
    public static class Customer {
        @Id
        int id;

        String name;

        public String name() {
            return name;
        }
    }

    @Entity(name = "Purchase")
    @Table(name = "purchases")
    public static class Purchase {
        @Id
        int id;

        int views;

        @ManyToOne(fetch = FetchType.LAZY)
        Customer customer;
    }

    public static void main(String[] arguments) throws SQLException {
        connect(arguments[1]);
        execute(direct, "create table events (kind text)");
        execute(direct, "create table customers (id int primary key, name text)");
        execute(direct, "create table purchases (id int primary key, views int, customer_id int)");
        execute(direct, "insert into customers values (1, 'ann'), (2, 'bob'), (3, 'eve')");
        execute(direct, "insert into purchases values (1, 0, 1), (2, 0, 2), (3, 0, 3)");
        execute(direct, "select 'first'");
        for (int i = Integer.parseInt(arguments[0]); i > 0; i--) {
            unit(i);
        }
        execute(direct, "select 'last'");
        pool.close();
    }

    private static void connect(String url) throws SQLException {
        direct = DriverManager.getConnection(url);
        pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(1);
        Configuration configuration = new Configuration()
                .addAnnotatedClass(Customer.class)
                .addAnnotatedClass(Purchase.class)
                .setProperty("hibernate.xml_mapping_enabled", "false");
        configuration.getProperties().put("hibernate.connection.datasource", pool);
        sessions = configuration.buildSessionFactory();
    }

    static void unit(int number) throws SQLException {
        jdbc(direct, number);
        try (Connection pooled = pool.getConnection()) {
            jdbc(pooled, number);
        }
        sessions.inTransaction(session -> {
            var purchases = session.createQuery("from Purchase", Purchase.class).list();
            purchases.forEach(purchase -> purchase.customer.name());
            purchases.get(0).views++;
            session.createNativeMutationQuery("delete from events").executeUpdate();
        });
    }

    private static void jdbc(Connection connection, int number) throws SQLException {
        // the driver sends an empty query
        connection.isValid(0);
        execute(connection, "select name from customers where id = " + number + " or name = 'n" + number + "'");
        connection.setAutoCommit(false);
        try (PreparedStatement insert = connection.prepareStatement("insert into events (kind) values (?)");
                PreparedStatement update = connection.prepareStatement("update events set kind = ?")) {
            for (int i = 0; i < 4; i++) {
                insert.setString(1, "viewed");
                insert.addBatch();
            }
            insert.executeBatch();
            update.setString(1, "seen");
            update.executeUpdate();
        }
        connection.commit();
        try {
            execute(connection, "insert into customers (id) values (1)");
        } catch (SQLException duplicate) {
            connection.rollback();
        }
        // the driver calls its own commit, and sends nothing
        connection.setAutoCommit(true);
        execute(connection, "select count(*) from events");
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
