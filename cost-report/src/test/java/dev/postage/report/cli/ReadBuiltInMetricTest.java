package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.ItemCount;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code postage read} puts the metrics that are always counted into words, and only where they are not zero. */
final class ReadBuiltInMetricTest extends ReadCommandFixture {
    private static final String FILE = "target/postage/one.counts";

    private static final List<CountedMetric> METRICS = List.of(
            new CountedMetric("sql.statements", ""),
            new CountedMetric("locks", ""),
            new CountedMetric("file.syncs", ""),
            new CountedMetric("waits", "the agent cannot see waits here."));

    @Test
    void showsWhatIsNotZeroWithItsChangeAndNamesWhatIsMissing() throws IOException {
        writeTests(List.of(test("orders", 1, 4), test("adds", 0, 0)));
        read(0, FILE, "--save-baseline", "main");
        writeTests(List.of(test("orders", 21, 4), test("adds", 0, 0)));

        String out = read(
                        3,
                        FILE,
                        "--baseline",
                        "main",
                        "--limit",
                        "*:sql.statements<=1",
                        "--verbose",
                        "--json",
                        "x.json")
                .out();

        assertThat(out)
                .contains(
                        "\nshop.CartTest.orders  21 SQL statements, 4 locks taken; compared with main: SQL statements 1 -> 21\n")
                .contains("Could not count waits: the agent cannot see waits here.\n")
                .containsOnlyOnce("shop.CartTest.adds")
                .doesNotContain("sync");
        assertThat(run(3, "merge", "--verbose", "x.json")
                        .out()
                        .replace(" (x)", "")
                        .replace("\nx: ", "\n"))
                .isEqualTo(out);
    }

    @Test
    void aLimitOnAMetricThatWasNotCountedIsNamed() throws IOException {
        writeTests(List.of(test("orders", 1, 4)));

        assertThat(read(4, FILE, "--limit", "*:waits<=0").out())
                .contains("NOT CHECKED, because they were not measured: the limits on waits.");
    }

    @Test
    void testsThatOnlyTakeLocksComeLastAndStayOutOfAComment() throws IOException {
        writeTests(IntStream.range(0, 12)
                .mapToObj(i -> test("test" + i, i == 9 ? 2 : 0, 1))
                .toList());

        assertThat(read(0, FILE, "--all", "--markdown", "x.md").out())
                .containsPattern("also per run\nshop.CartTest.test9 +2 SQL statements, 1 lock taken\n")
                .doesNotContain(" more\n");
        assertThat(text("x.md")).doesNotContain("lock taken");
    }

    @Test
    void namesTheStatementsOfAListenerAndThoseThatGrew() throws IOException {
        writeTests(List.of(listener(3, new ItemCount(0, "select a", 1))));
        assertThat(read(0, FILE, "--verbose", "--save-baseline", "main").out())
                .containsPattern("per run:\n +count +test +statement\n +1 +shop.Orders.on, later runs +select a\n");
        assertThat(text("baselines/main.tests")).contains("item sql.statements 1 select a | ");
        writeTests(List.of(listener(5, new ItemCount(0, "select a", 1), new ItemCount(0, "select b", 20))));

        String out = read(3, FILE, "--baseline", "main", "--json", "x.json").out();

        assertThat(out.substring(out.indexOf("Broken limits")))
                .containsPattern(" 0 +20 +shop.Orders.on, later runs +likely N\\+1: select b\n")
                .doesNotContain("select a");
        assertThat(text("x.json")).contains("\"laterItems\"", "\"likelyNPlusOne\"");
        assertThat(run(3, "merge", "x.json").out().replace(" (x)", "").replace("\nx: ", "\n"))
                .isEqualTo(out);
    }

    private static PointCounts listener(long runs, ItemCount... perRun) {
        Cost one = statements(1, perRun);
        Cost range = one.with(List.of());
        MethodName method = new MethodName("shop.Orders", "on", "()V");
        return new PointCounts("shop.Orders", method, runs, 0, one, statements(runs - 1, perRun), range, range);
    }

    private static Cost statements(long runs, ItemCount... perRun) {
        List<ItemCount> items = Stream.of(perRun)
                .map(item -> new ItemCount(item.metric(), item.item(), runs * item.value()))
                .toList();
        long total = items.stream().mapToLong(ItemCount::value).sum();
        return new Cost(50 * runs, 0, 0, List.of(new MetricCount(0, total)), items);
    }

    private void writeTests(List<PointCounts> tests) throws IOException {
        write("one.counts", "17.0.15+6", List.of(), METRICS, tests);
    }

    private static PointCounts test(String method, long statements, long locks) {
        Cost cost = new Cost(
                50,
                1,
                16,
                Stream.of(new MetricCount(0, statements), new MetricCount(1, locks))
                        .filter(count -> count.value() > 0)
                        .toList());
        return new PointCounts(
                "shop.CartTest", new MethodName("shop.CartTest", method, "()V"), 1, 0, cost, NONE, NONE, NONE);
    }
}
