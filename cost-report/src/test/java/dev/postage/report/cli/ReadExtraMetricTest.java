package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.report.document.section.table.Verbosity;
import dev.postage.report.sample.Golden;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What {@code postage read} makes of a metric beyond the standard three. */
final class ReadExtraMetricTest extends ReadCommandFixture {
    private static final String LOOK_UP = "calls(shop.Prices#lookUp)";

    @Test
    void anExtraMetricReachesLimitsBaselineAndReports() throws IOException {
        read(0, "--strict", "--save-baseline", "without");
        writeCalls("one.counts", "", 2);
        writeCalls("two.counts", "", 2);
        read(0, "--strict", "--save-baseline", "main", "--limit", "*:" + LOOK_UP + "<=2");
        read(3, "--limit", "*:" + LOOK_UP + "<=1");
        assertThat(text("baselines/main.tests")).contains("steady 50 1 16 " + LOOK_UP + "=2");
        writeCalls("two.counts", "", 4);

        String growth = "*:" + LOOK_UP + "<=+0%";
        Golden.matches(
                "cli/read-calls.txt",
                read(3, "--baseline", "main", "--limit", growth, "--json", "x.json")
                        .rawOut());
        Golden.matches("cli/read-calls.json", text("x.json"));
        assertThat(run(3, "merge", "x.json").out()).contains("+50.0 %");
        assertThat(read(4, "--baseline", "without", "--limit", growth).out())
                .contains("The baseline does not have " + LOOK_UP);
    }

    @Test
    void aMetricThatWasNotCountedIsNeverZero() throws IOException {
        writeCalls("one.counts", "The program has no class shop.Prices.", 0);
        assertThat(read(1).err()).contains("two.counts was counted with metrics '' and ", LOOK_UP);

        writeCalls("two.counts", "The program has no class shop.Prices.", 0);
        assertThat(read(1).err()).contains("cannot count " + LOOK_UP + ": The program has no class shop.Prices.");

        writeCalls("two.counts", "", 4);
        assertThat(read(0).out()).contains("Some JVMs could not count " + LOOK_UP + ": The program has no class");

        // this JVM made calls that were not counted, and the others cannot make up for that
        writeCalls("three.counts", "vendor.Remote is excluded.", 0);
        assertThat(read(1).err()).contains("cannot count " + LOOK_UP + ": vendor.Remote is excluded.");
    }

    @Test
    void markdownRanksTheTopTestsByAnExtraMetric() throws IOException {
        int tests = Verbosity.MAX_TESTS + 5;
        // the fewer instructions a test has, the more calls it makes
        List<PointCounts> rows = IntStream.rangeClosed(1, tests)
                .mapToObj(calls -> calling("test" + calls, 1_000 - calls, calls))
                .toList();
        write("one.counts", "17.0.15+6", List.of(), List.of(new CountedMetric(LOOK_UP, "")), rows);

        read(0, "target/postage/one.counts", "--markdown", "x.md");

        String markdown = text("x.md");

        assertThat(markdown.substring(markdown.indexOf("lookUp"))
                        .lines()
                        .filter(line -> line.matches("(\\| \\d+ ){2}\\| `shop.*")))
                .containsExactlyElementsOf(IntStream.iterate(tests, calls -> calls > 5, calls -> calls - 1)
                        .mapToObj(calls -> "| " + calls + " | 1 | `shop.CartTest.test" + calls + "` |")
                        .toList());
    }

    @Test
    void aMetricThatTheBaselineDidNotMeasureIsADashAndOnlyANewTestIsNew() throws IOException {
        read(0, "--strict", "--save-baseline", "main");
        List<PointCounts> tests = List.of(calling("removes", 70, 2), calling("isNew", 70, 3));
        write("one.counts", "17.0.15+6", List.of(), List.of(new CountedMetric(LOOK_UP, "")), tests);

        String table =
                read(0, "target/postage/one.counts", "--baseline", "main").out();

        assertThat(table.replaceAll(" +", " "))
                .contains("\n 3 new 1 shop.CartTest.isNew\n 2 - 1 shop.CartTest.removes\n");
    }

    private static PointCounts calling(String method, long instructions, long calls) {
        Cost cost = new Cost(instructions, 1, 16, calls == 0 ? List.of() : List.of(new MetricCount(0, calls)));
        return new PointCounts(
                "shop.CartTest", new MethodName("shop.CartTest", method, "()V"), 1, 0, cost, NONE, NONE, NONE);
    }

    private void writeCalls(String file, String problem, long calls) throws IOException {
        write(
                file,
                "17.0.15+6",
                List.of(),
                List.of(new CountedMetric(LOOK_UP, problem)),
                List.of(calling("adds", 50, calls), once("removes", "()V", 70)));
    }

    @Test
    void namesEveryMetricThatMatchesNothing() throws IOException {
        List<CountedMetric> metrics = List.of(
                new CountedMetric("calls(shop.Cart#ad)", "shop.Cart has no method ad."),
                new CountedMetric("calls(shop.Cart#remov)", "shop.Cart has no method remov."),
                new CountedMetric("calls(shop.Price#of)", "The program has no class shop.Price."),
                new CountedMetric(LOOK_UP, ""));
        write("one.counts", "17.0.15+6", List.of(), metrics, List.of(once("adds", "()V", 70)));

        assertThat(read(1, "target/postage/one.counts").err())
                .contains(
                        "cannot count calls(shop.Cart#ad): shop.Cart has no method ad.",
                        "cannot count calls(shop.Cart#remov): shop.Cart has no method remov.",
                        "cannot count calls(shop.Price#of): The program has no class shop.Price.")
                .doesNotContain(LOOK_UP);
    }
}
