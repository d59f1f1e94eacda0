package dev.postage.report.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.format.JUnitXml;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.sample.SampleReports;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.overall.ExitPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class DraftTest {
    private static final Differences SKIPPED_BENCHMARK =
            new Differences(List.of(), List.of(), List.of(), List.of("CartBenchmark.add"), Optional.empty());

    private final Draft passing;
    private final Draft broken;
    private final Draft failed = Draft.of(new Report(List.of(new Failed("import", "it exited with 1")), false));

    DraftTest() throws Exception {
        passing = Draft.of(SampleReports.loops());
        broken = Draft.of(SampleReports.breaches());
    }

    @Test
    void aFailureComesBeforeABrokenLimitAndThatBeforeAPass() {
        assertThat(merging(passing, passing).finish().outcome()).isEqualTo(ExitCode.WITHIN_LIMITS);
        assertThat(merging(passing, broken).finish().outcome()).isEqualTo(ExitCode.LIMIT_BREACHED);
        assertThat(merging(broken, failed).finish().outcome()).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void aHistoryMayGiveItsFailuresAnotherOutcome() {
        assertThat(failed.finish(ExitCode.NOT_COMPARABLE).outcome()).isEqualTo(ExitCode.NOT_COMPARABLE);
        assertThat(passing.finish(ExitCode.NOT_COMPARABLE).outcome()).isEqualTo(ExitCode.WITHIN_LIMITS);
    }

    @Test
    void aGapOnlyReplacesThePassOfACheck() {
        assertThat(passing.with(SKIPPED_BENCHMARK).finishCheck(false).outcome()).isEqualTo(ExitCode.NOT_COMPARABLE);
        assertThat(passing.with(SKIPPED_BENCHMARK).finish().outcome()).isEqualTo(ExitCode.WITHIN_LIMITS);
        assertThat(broken.with(SKIPPED_BENCHMARK).finishCheck(false).outcome()).isEqualTo(ExitCode.LIMIT_BREACHED);
    }

    @Test
    void aScenarioWithoutLimitsIsOnlyCountedAndKeepsABuildServersCheckFromPassing() throws Exception {
        Result local = passing.finishCheck(new ExitPolicy.Demands(/* allChanges= */ false, /* limits= */ false));
        Result server = passing.finishCheck(new ExitPolicy.Demands(/* allChanges= */ false, /* limits= */ true));

        assertThat(local.outcome()).isEqualTo(ExitCode.WITHIN_LIMITS);
        assertThat(ReportDocument.of(local).json()).contains("\"verdict\" : \"not-checked\"");
        assertThat(JUnitXml.render(local)).contains("errors=\"0\" skipped=\"2\"");
        assertThat(server.outcome()).isEqualTo(ExitCode.NOT_COMPARABLE);
        assertThat(JUnitXml.render(server)).contains("errors=\"2\" skipped=\"0\"");
        assertThat(TerminalReport.render(server, false))
                .startsWith("No verdict: there is neither a limit nor a baseline for library, framework.");
    }

    @Test
    void soDoesARuleForShards() {
        List<String> rules = List.of("incomplete shards");

        assertThat(passing.finishCheck(false, rules).outcome()).isEqualTo(ExitCode.NOT_COMPARABLE);
        assertThat(passing.finishCheck(false, List.of()).outcome()).isEqualTo(ExitCode.WITHIN_LIMITS);
        assertThat(broken.finishCheck(false, rules).outcome()).isEqualTo(ExitCode.LIMIT_BREACHED);
    }

    @ParameterizedTest
    @EnumSource(names = {"NOT_COMPARABLE", "IMPROVED"})
    void aSavedPartKeepsAnOutcomeThatItsRowsDoNotShow(ExitCode outcome) {
        Result saved = new Result(outcome, passing.rows(), Optional.empty());

        assertThat(merging(Draft.of(saved), passing).finish().outcome()).isEqualTo(outcome);
    }

    @Test
    void aSavedBreachIsLeftToItsRowsSoThatItCanBeAccepted() {
        assertThat(Draft.of(broken.finish()).carried()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void anExitCodeSurvivesItsNumber(ExitCode outcome) {
        assertThat(ExitCode.of(outcome.code())).isEqualTo(outcome);
    }

    @Test
    void anUnknownExitCodeIsAFailure() {
        assertThat(ExitCode.of(6)).isEqualTo(ExitCode.FAILED);
    }

    private static Draft merging(Draft first, Draft second) {
        return Draft.merging(new TreeMap<>(Map.of("first", first, "second", second)));
    }
}
