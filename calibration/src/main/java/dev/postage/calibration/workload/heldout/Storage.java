package dev.postage.calibration.workload.heldout;

import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Storing and loading messages: HSQLDB in memory, files, and gzip. */
final class Storage {

    private Storage() {}

    static Workload select() throws SQLException {
        Connection connection = DriverManager.getConnection("jdbc:hsqldb:mem:calibration;shutdown=true");
        createArticles(connection);
        PreparedStatement select =
                connection.prepareStatement("SELECT name, price FROM article WHERE shelf = ? ORDER BY price");
        Workload selecting = index -> {
            select.setInt(1, index);
            long sum = 0;
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    sum += rows.getString("name").length() + rows.getInt("price");
                }
            }
            return sum;
        };
        return selecting.closing(() -> close(connection));
    }

    /** Writes each message with its length and checksum into a slot of a ring file. */
    static Workload journal() throws IOException {
        FileChannel file = FileChannel.open(
                Files.createTempFile("calibration", ".journal"),
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        List<byte[]> payloads = Samples.payloads(2_000);
        Workload appending = index -> {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            CheckedOutputStream checked = new CheckedOutputStream(bytes, new CRC32());
            DataOutputStream entry = new DataOutputStream(checked);
            entry.writeInt(payloads.get(index).length);
            entry.write(payloads.get(index));
            entry.writeLong(checked.getChecksum().getValue());
            return file.write(ByteBuffer.wrap(bytes.toByteArray()), index * 4_096L);
        };
        return appending.closing(file);
    }

    static Workload gzip() {
        List<byte[]> payloads = Samples.payloads(3_000);
        return index -> {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (OutputStream out = new GZIPOutputStream(bytes)) {
                out.write(payloads.get(index));
            }
            try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
                return in.readAllBytes().length;
            }
        };
    }

    static Workload readLines() throws IOException {
        Path path = Files.write(Files.createTempFile("calibration", ".txt"), Samples.texts(100));
        Workload reading = index -> {
            try (BufferedReader reader = Files.newBufferedReader(path)) {
                return reader.lines().mapToInt(String::length).sum();
            }
        };
        return reading.closing(() -> Files.delete(path));
    }

    private static void createArticles(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE article (id INT PRIMARY KEY, shelf INT, name VARCHAR(20), price INT)");
            statement.execute("CREATE INDEX by_shelf ON article (shelf)");
            statement.execute("INSERT INTO article SELECT n, MOD(n, 50), 'article ' || n, MOD(n * 37, 1000)"
                    + " FROM UNNEST(SEQUENCE_ARRAY(1, 500, 1)) AS numbers (n)");
        }
    }

    private static void close(Connection connection) throws IOException {
        try {
            connection.close();
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }
}
