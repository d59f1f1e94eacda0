package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.postage.report.cost.Phase;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.QueryFinding;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules by which {@code postage compare} fails a change without {@code --strict}, each with real counts. */
@Tag("ci")
final class CompareRulesIT {
    private static final String STORE = """
            package store;
            import java.sql.*;
            public class Store {
                static Connection db;
                static boolean cold = true, pending;
                static void ask(String sql) throws SQLException { db.createStatement().executeQuery(sql).close(); }
                static void weigh(java.util.List<Integer> ids) throws SQLException {
                    [[ask("select " + ids.size());|for (int id : ids) ask("select " + id);]]
                }
                static void open() throws SQLException { if (cold) { cold = false; [[|ask("select 1");]] } }
                @org.springframework.scheduling.annotation.Scheduled(fixedRate = 1)
                public void sweep() throws SQLException { ask("values 1"); if (pending) { [[|ask("values 1");]] } }
            }
            """;
    private static final String STORE_TEST = """
            package store;
            import org.junit.experimental.theories.*;
            @org.junit.runner.RunWith(Theories.class)
            public class StoreTest {
                @DataPoints public static int[] DAYS = {1, 2, 3};
                @org.junit.BeforeClass public static void connect() throws Exception {
                    Store.db = java.sql.DriverManager.getConnection("jdbc:h2:mem:");
                    Store.ask("select 1");
                }
                @org.junit.Test public void weighs() throws Exception { Store.weigh(java.util.List.of(1)); }
                @Theory public void opens(int day) throws Exception { Store.open(); }
                @org.junit.Test public void sweeps() throws Exception {
                    for (int i = 0; i < 4; i++) { Store.pending = i > 1; new Store().sweep(); }
                }
            }
            """;
    private static final String TILL = """
            package till;
            public class Till {
                static Object kept;
                static void add() { for (int i = 0; i < [[1_000|2_000]]; i++) kept = new int[4]; }
            }
            """;
    private static final String SHELF = """
            package till;
            public class Shelf {
                static int size = [[10|9_000]];
                static Object kept;
                static void fill() { for (int i = 0; i < size; i++) kept = new int[4]; }
            }
            """;
    private static final String PRINTER = """
            package till;
            import java.util.concurrent.*;
            public class Printer extends Thread {
                static final BlockingQueue<CountDownLatch> JOBS = new LinkedBlockingQueue<>();
                static void print() { for (int i = 0; i < [[100|1_000]]; i++) {} }
                public void run() {
                    try { while (true) { CountDownLatch done = JOBS.take(); print(); done.countDown(); } }
                    catch (InterruptedException e) {}
                }
                static { Thread loop = new Printer(); loop.setDaemon(true); loop.start(); }
            }
            """;
    private static final String TILL_TEST = """
            package till;
            public class TillTest {
                @org.junit.BeforeClass public static void starts() { Printer.JOBS.size(); }
                @org.junit.Test public void adds() { Till.add(); peer.Till.add(); }
                @org.junit.Test public void fills() { Shelf.fill(); }
                @org.junit.Test public void prints() throws Exception {
                    var done = new java.util.concurrent.CountDownLatch(5);
                    for (int i = 0; i < 5; i++) Printer.JOBS.add(done);
                    done.await();
                }
            }
            """;

    static final Map<String, String> FILES = Map.of(
            "src/main/java/store/Store.java", STORE,
            "src/test/java/store/StoreTest.java", STORE_TEST,
            "src/main/java/till/Till.java", TILL,
            "src/main/java/till/Shelf.java", SHELF,
            "src/main/java/till/Printer.java", PRINTER,
            "src/test/java/till/TillTest.java", TILL_TEST);

    private static ComparisonResult found;

    @BeforeAll
    static void compare(@TempDir Path folder) throws Exception {
        found = Regressions.compare(folder);
    }

    @Test
    void failsGrowthInChangedCodeWithoutAModuleThatOnlyTheTestsDependOn() {
        assertFails("till.TillTest.adds", "changed code");
        assertThat(found.details()).containsPattern("objects +1,000.0 +2,000.0").doesNotContain("Only tests depend on");
    }

    @Test
    void failsGrowthElsewhereThatAChangedValueCauses() {
        assertFails("till.TillTest.fills", "elsewhere");
    }

    @Test
    void failsAQueryThatOnlyTheFirstRunMakes() {
        assertThat(found.brokenBy("store.StoreTest.opens"))
                .extracting(
                        check -> check.measure().phase(),
                        check -> check.measure().id().label())
                .containsExactly(tuple(Phase.COLD, "sql.statements"));
    }

    @Test
    void failsAJobThatMakesMoreQueriesAlthoughANewTestMayHaveCalledIt() {
        assertFails("store.Store.sweep", "more queries");
    }

    @Test
    void failsAReadForEachItemAlthoughItsTestHasOnlyOne() {
        assertThat(found.brokenBy("store.StoreTest.weighs")).isEmpty();
        assertThat(found.report().findings(QueryFinding.class))
                .extracting(each -> each.waste().rule(), QueryFinding::cause, QueryFinding::fails)
                .containsExactly(tuple("read-for-each-item", "store.Store#weigh", true));
    }

    @Test
    void failsAMethodThatDoublesOnABackgroundThread() {
        assertThat(found.brokenBy("till.TillTest.prints")).isEmpty();
        assertThat(found.methodsIn("till"))
                .filteredOn(ChangedMethod::fails)
                .extracting(
                        ChangedMethod::cause, method -> method.costs().get(0).in())
                .containsExactly(tuple("till.Printer#print", "background threads"));
    }

    private static void assertFails(String test, String rule) {
        assertThat(found.brokenBy(test)).as(found.details()).isNotEmpty();
        assertThat(found.ruleOf(test)).isEqualTo(rule);
    }
}
