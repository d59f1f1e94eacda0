package dev.postage.agent.it;

import static dev.postage.agent.it.SqlIT.COMMITS;
import static dev.postage.agent.it.SqlIT.STATEMENTS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the SQL metrics with the log of a real PostgreSQL, for plain JDBC, HikariCP and Hibernate. */
@Tag("ci")
class PostgresIT {
    private static final Path SOURCE = Path.of("src/test/resources/dev/postage/agent/jdbc/Shop.java");
    private static final List<String> SHARED_JARS =
            List.of("HikariCP-", "slf4j-", "jboss-logging-", "classmate-", "byte-buddy-1");

    /** More than the five executions after which the driver prepares a statement on the server. */
    private static final int UNITS = 7;

    private static final String BATCH = "insert into events (kind) values (?)";
    private static final int BATCH_ROWS = 4;

    private static MetricTotals totals;

    /** What the server executed for the units, with {@code ?} for parameters and for the program's few literals. */
    private static List<String> logged;

    @BeforeAll
    static void countAndReadTheLog(@TempDir Path folder, @TempDir Path serverFolder) throws IOException {
        try (PostgresServer server = PostgresServer.start(serverFolder)) {
            ChildRun base = ChildRun.ofProgram(TestJdk.tested(), Mode.FIRST_COMPILER, "Shop", UNITS);
            List<String> arguments = List.of(Integer.toString(UNITS), server.url());
            ChildRun run = new ChildRun(base.jdk(), base.flags(), base.agentOptions(), "Shop", arguments);
            totals = SqlIT.count(run.quick(), compile(folder), folder);
            List<String> all = server.statements();
            logged = all.subList(all.indexOf("select 'first'") + 1, all.indexOf("select 'last'")).stream()
                    .map(sql -> sql.replaceAll("\\$\\d+|'\\w*'|\\b\\d+\\b", "?"))
                    .toList();
        }
    }

    /** The server also logs each row of a batch, the empty query of {@code isValid}, and transaction control. */
    @Test
    void statementsEqualThoseInTheLog() {
        Map<String, Long> expected =
                logged.stream().collect(Collectors.groupingBy(sql -> sql, TreeMap::new, Collectors.counting()));
        expected.keySet().removeAll(List.of("", "BEGIN", "COMMIT", "ROLLBACK"));
        expected.compute(BATCH, (sql, rows) -> rows / BATCH_ROWS);

        assertThat(totals.itemsInDeliveries(STATEMENTS)).isEqualTo(expected);
        assertThat(totals.inDeliveries(STATEMENTS)).isEqualTo(UNITS * 16);
    }

    @Test
    void everyStatementHasItsShareOfTheBlockedTime() {
        assertThat(totals.itemsInDeliveries("sql.micros"))
                .containsOnlyKeys(totals.itemsInDeliveries(STATEMENTS).keySet());
    }

    @Test
    void commitsEqualThoseInTheLog() {
        assertThat(totals.inDeliveries(COMMITS))
                .isEqualTo(Collections.frequency(logged, "COMMIT"))
                .isEqualTo(UNITS * 3);
    }

    /** Three purchases with their customers, although the pool wraps each result. The plain queries go unread. */
    @Test
    void countsEachRowOnce() {
        assertThat(totals.inDeliveries("sql.rows")).isEqualTo(UNITS * 6);
    }

    @Test
    void lazyLoadingShowsAsOneRepeatedStatement() {
        assertThat(totals.itemsInDeliveries(STATEMENTS))
                .containsEntry("select c1_0.id,c1_0.name from customers c1_0 where c1_0.id=?", UNITS * 3L);
    }

    /** Returns the program's class path. */
    private static String compile(Path folder) throws IOException {
        List<String> entries = new ArrayList<>(List.of(folder.toString()));
        try (Stream<Path> jars = Files.list(Path.of("target", "jdbc"))) {
            jars.map(Path::toString).sorted().forEach(entries::add);
        }
        Stream.concat(
                        LinkedClasses.libraries().stream(),
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)))
                .filter(jar ->
                        SHARED_JARS.stream().anyMatch(Path.of(jar).getFileName().toString()::startsWith))
                .forEach(entries::add);
        String classPath = String.join(File.pathSeparator, entries);
        String[] arguments = {
            "--release", "17", "-proc:none", "-cp", classPath, "-d", folder.toString(), SOURCE.toString()
        };
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
                .isZero();
        return classPath;
    }
}
