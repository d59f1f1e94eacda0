package dev.postage.report.document.format;

import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.sample.Samples.cost;
import static dev.postage.report.sample.Samples.counts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.Result;
import dev.postage.report.sample.Golden;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.verdict.BaselineUpdate;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.Origin;
import dev.postage.report.verdict.Report;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Every format shows a metric beyond the standard three where it was measured, and nowhere else. */
final class ExtraMetricsTest {
    private static final String LOOK_UP = "calls(com.acme.Prices#lookUp)";

    @Test
    void theTerminalListsThemBelowTheCostsAndInEachExplanation() throws Exception {
        Golden.matches("table-calls.txt", TerminalReport.render(report(), false));
    }

    @Test
    void markdownShowsTheChangeAndTheMethodThatGrew() throws Exception {
        assertThat(MarkdownReport.render(report()))
                .contains("| `grown` | `" + LOOK_UP + "` | 3.0 | 3 | 1.0 | +2.0 (+200.0 %) |")
                .contains("| 0 | 0 | 0 | +2.0 | `com.acme.Prices.lookUp()` |");
    }

    @Test
    void thePageHasATabForEach() throws Exception {
        assertThat(HtmlReport.render(report(), List.of(), Optional.empty()))
                .contains("<label for=\"show-3\">" + LOOK_UP + "</label>", "Methods with the most " + LOOK_UP)
                .doesNotContain("show-4");
    }

    @Test
    void testsAndBuildServersGetThemToo() throws Exception {
        assertThat(List.of(TestOutput.render(report(), false), JUnitXml.render(report())))
                .allSatisfy(text -> assertThat(text)
                        .contains("3.0 " + LOOK_UP + " per message exceeds the limit of 1.0 (baseline: 1.0)")
                        .contains("never: 42,350.0 instructions, 102.0 objects, 4,840.0 bytes, 0 " + LOOK_UP)
                        .contains("unmeasured: 42,346.0 instructions, 102.0 objects, 4,840.0 bytes per message"));
    }

    @Test
    void bencherGetsAMethodsCallsAsABenchmarkOfTheirOwn() throws Exception {
        JsonNode benchmarks = new JsonMapper().readTree(BenchmarkJson.forBencher(report()));

        assertThat(benchmarks.path("unmeasured").at("/0/measures/objects/value").asLong())
                .isEqualTo(102);
        assertThat(benchmarks
                        .path("grown " + LOOK_UP)
                        .at("/0/measures/calls/value")
                        .asLong())
                .isEqualTo(3);
        assertThat(benchmarks.has("unmeasured " + LOOK_UP)).isFalse();
    }

    @Test
    void benchmarkJsonHasASeriesOnlyWhereOneWasMeasured() throws Exception {
        assertThat(new JsonMapper().readTree(BenchmarkJson.render(report())))
                .filteredOn(point -> point.path("unit").asString().equals("calls/message"))
                .extracting(point -> point.path("name").asString() + " = "
                        + point.path("value").asLong())
                .containsExactly(
                        "grown " + LOOK_UP + " = 3",
                        "never " + LOOK_UP + " = 0",
                        "newly " + LOOK_UP + " = 2",
                        "shaky " + LOOK_UP + " = 2");
    }

    @Test
    void aHistoryGetsAColumnAndItsChartAPanel() throws Exception {
        assertThat(MarkdownReport.history("shop", report()))
                .contains("| grown | 42,350.0 | 102.0 | 4,840.0 | 3.0 | exact |")
                .contains("| unmeasured | 42,346.0 | 102.0 | 4,840.0 |  | exact |");
        assertThat(CostChart.svg("costs", Map.of("shop", report())))
                .contains(">shop: " + LOOK_UP + "<", ">3.0<")
                .containsOnlyOnce(">not measured<");
    }

    @Test
    void aRenewalShowsAMetricThatTheBaselineLacked() throws Exception {
        List<BaselineUpdate> renewed = List.of(
                BaselineUpdate.of(baseline(), cost("grown", shop(3))),
                BaselineUpdate.of(baseline(), cost("newly", shop(2))));

        assertThat(TerminalReport.renewal("main", renewed, false).replaceAll(" +", " "))
                .contains("\n " + LOOK_UP + " 1.0 3.0 +2.0 +200.0 %\n", "\n " + LOOK_UP + " - 2.0\n");
    }

    @Test
    void aRenewalShowsAMetricThatItDrops() throws Exception {
        List<BaselineUpdate> renewed = List.of(BaselineUpdate.of(baseline(), cost("grown", withPrices())));

        assertThat(TerminalReport.renewal("main", renewed, false).replaceAll(" +", " "))
                .contains("\n " + LOOK_UP + " 1.0 - dropped: not measured\n");
    }

    private static Result report() throws Exception {
        Judge judge = new Judge(Optional.of(baseline()), List.of());
        List<Limit> once = List.of(Limit.parse(LOOK_UP + "<=1", new Origin.ConfigurationLine("postage.yaml", 7)));
        Report report = new Report(
                List.of(
                        judge.judge(cost("grown", shop(3)), once),
                        judge.judge(cost("never", shop(0)), once),
                        judge.judge(cost("newly", shop(2)), once),
                        judge.judge(cost("unmeasured", consumer(1, 1, 16)), List.of()),
                        judge.judge(cost("shaky", shop(1), shop(2), shop(2)), List.of())),
                false);
        return ReportDocument.read(ReportDocument.of(Result.of(report)).json()).result();
    }

    private static BaselineFile baseline() throws Exception {
        return BaselineFile.of(
                "main",
                List.of(
                        cost("grown", shop(1)),
                        cost("never", shop(0)),
                        cost("newly", withPrices()),
                        cost("unmeasured", consumer(1, 1, 16)),
                        cost("shaky", shop(1))));
    }

    private static SampleProgram shop(long lookUps) {
        return withPrices().metric(LOOK_UP, lookUps);
    }

    private static SampleProgram withPrices() {
        return consumer(1, 1, 16).method("com.acme.Prices", "lookUp", "()V", counts(0, 0, 0), counts(4, 0, 0));
    }
}
