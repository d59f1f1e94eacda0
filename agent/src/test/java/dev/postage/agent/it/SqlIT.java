package dev.postage.agent.it;

import static dev.postage.agent.counts.Mark.Kind.EXIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.ItemCount;
import dev.postage.agent.counts.PointCounts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The counting rules of {@code sql.statements} and {@code sql.commits}, with an in-process database. */
@Tag("ci")
class SqlIT {
    static final String STATEMENTS = "sql.statements";
    static final String COMMITS = "sql.commits";

    private static final String PROGRAM = "dev.postage.agent.jdbc.SqlProgram";
    private static final int UNITS = 3;

    @TempDir
    private Path folder;

    @Test
    void countsEachOutermostCallOnce() throws IOException {
        MetricTotals totals = count(program().with("apart=on").withJdkCache());

        assertThat(totals.itemsInDeliveries(STATEMENTS)).isEqualTo(expectedItems());
        assertThat(totals.inDeliveries(STATEMENTS)).isEqualTo(UNITS * 15);
        assertItemsOfPoint(totals);
        assertThat(totals.byMethod(STATEMENTS, EXIT))
                .containsEntry("SqlProgram#plain", UNITS * 4L)
                .containsEntry("JdbcPreparedStatement#execute", (long) UNITS);
        assertThat(totals.byMethod(COMMITS, EXIT))
                .isEqualTo(Map.of("SqlProgram#plain", (long) UNITS, "SqlProgram#wrapped", (long) UNITS));
    }

    @Test
    void countsByCallPathAndForEachDeliveryPoint() throws IOException {
        MetricTotals totals = count(program().with("tree=on").with("apart=on").quick());

        assertThat(totals.itemsInDeliveries(STATEMENTS)).isEqualTo(expectedItems());
        Map<String, Long> paths = totals.byCaller(STATEMENTS, EXIT);
        assertThat(paths).containsEntry("SqlProgram#unit > SqlProgram#plain", UNITS * 4L);
        assertThat(paths.values().stream().mapToLong(Long::longValue).sum()).isEqualTo(totals.total(STATEMENTS, EXIT));
        // one statement of each unit runs on another thread
        assertThat(testCosts(totals)).containsExactly(14L, 28L, 14L, 14L);
        assertItemsOfPoint(totals);
    }

    /** The agent cannot see where a call of the driver ends, nor a call that reflection makes. */
    @Test
    void countsCallsOfAnExcludedDriverAndKnowsTextsFromOutsideTheCountedMethod() throws IOException {
        MetricTotals totals = count(program()
                .with("exclude=org.h2.*")
                .with("inside=" + PROGRAM + "#unit")
                .quick());

        Map<String, Long> expected = expectedItems();
        expected.remove("select ? as reflected");
        expected.put("select ? as internal", (long) UNITS);
        // the proxies prepare the driver's statement through reflection
        expected.put("(unknown statements)", expected.remove("select ? as unwrapped"));
        assertThat(totals.itemsInDeliveries(STATEMENTS)).isEqualTo(expected);
        assertThat(totals.total(COMMITS, EXIT)).isEqualTo(UNITS * 2);
    }

    private static Map<String, Long> expectedItems() {
        Map<String, Long> items = new TreeMap<>(Map.of("select ?, ? as repeated", UNITS * 3L));
        Stream.of(
                        "early",
                        "proxied",
                        "unwrapped",
                        "reflected",
                        "retried",
                        "elsewhere",
                        "handed_over",
                        "inside_lookalike")
                .forEach(name -> items.put("select ? as " + name, (long) UNITS));
        Stream.of("call stored()", "insert into t values (?)", "delete from t where a = ?", "select ? from missing")
                .forEach(text -> items.put(text, (long) UNITS));
        return items;
    }

    /** Each unit executes the same statements. */
    private static void assertItemsOfPoint(MetricTotals totals) {
        PointCounts unit = totals.counts().points().get(0);
        Map<String, Long> expected = expectedItems();
        expected.remove("select ? as elsewhere");
        expected.replaceAll((text, total) -> total / UNITS);
        assertThat(byText(unit.first())).isEqualTo(expected);
        expected.replaceAll((text, perUnit) -> perUnit * (UNITS - 1));
        assertThat(byText(unit.later())).isEqualTo(expected);
    }

    private static Map<String, Long> byText(PointCounts.Cost cost) {
        return cost.items().stream().collect(Collectors.toMap(ItemCount::item, ItemCount::value));
    }

    private static Stream<Long> testCosts(MetricTotals totals) {
        PointCounts unit = totals.counts().points().get(0);
        return Stream.of(unit.first(), unit.later(), unit.lowest(), unit.highest())
                .map(cost -> totals.value(STATEMENTS, cost.extra()));
    }

    private static ChildRun program() throws IOException {
        return ChildRun.ofProgram(TestJdk.tested(), Mode.FIRST_COMPILER, PROGRAM, UNITS);
    }

    private MetricTotals count(ChildRun run) throws IOException {
        String h2 = LinkedClasses.libraries().stream()
                .filter(jar -> jar.contains(File.separator + "h2-"))
                .findFirst()
                .orElseThrow();
        return count(run, ChildRun.programClassPath() + File.pathSeparator + h2, folder);
    }

    /** Runs a program with its own class path. */
    static MetricTotals count(ChildRun run, String classPath, Path folder) throws IOException {
        Path out = folder.resolve("run.counts");
        List<String> command = run.command(out);
        command.set(command.indexOf("-cp") + 1, classPath);
        ChildJvm.Ended ended = ChildJvm.run(run.jdk(), command, folder);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        MetricTotals totals = new MetricTotals(CountsReader.read(out));
        assertThat(totals.counts().coverage().failed()).isEmpty();
        return totals;
    }
}
