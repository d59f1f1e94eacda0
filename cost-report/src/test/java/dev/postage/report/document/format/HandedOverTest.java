package dev.postage.report.document.format;

import static dev.postage.report.sample.Samples.counts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.Handovers;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.Snapshot;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.Costs;
import dev.postage.report.result.Result;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.StoredMetadata;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Every format names the work that was handed to other threads and not counted. */
final class HandedOverTest {
    @Test
    void theUnfollowedTasksOfOlderCountsReachTheJson() throws Exception {
        Result report =
                ReportDocument.read(ReportDocument.of(report(2, 1)).json()).result();
        assertThat(report.measured().get(0).costs().handedOver()).contains(new Costs.HandedOver(200, 100));
        assertThat(report.exitCode()).isEqualTo(report(0, 0).exitCode());
    }

    @Test
    void startupThreadsDoNotCountAsHandedOverTasks() throws Exception {
        Result report = report(0, 0);
        assertThat(ReportDocument.of(report).json()).doesNotContain("handedOver");
        assertThat(formats(report)).allSatisfy(text -> assertThat(text).doesNotContain("handed over"));
    }

    @Test
    void everyFormatNamesFollowedTasksThatNeverRan() throws Exception {
        assertThat(formats(report(0, 0, Map.of(StoredMetadata.PENDING_TASKS, "17"))))
                .allSatisfy(text ->
                        assertThat(text).contains("17 of the tasks that the largest run handed over never ran"));
    }

    @Test
    void everyFormatPassesOnWarningsAboutLibraries() throws Exception {
        String warning = "Postage does not support this version of Kotlin.";
        Result report = report(0, 0, Map.of(StoredMetadata.LIBRARY_WARNINGS, warning));
        assertThat(formats(report)).allSatisfy(text -> assertThat(text).contains(warning));
        assertThat(TestOutput.render(report, false)).contains(warning);
    }

    private static List<String> formats(Result report) {
        return List.of(
                TerminalReport.render(report, false),
                MarkdownReport.render(report).split("<details>", 2)[0],
                HtmlReport.render(report, List.of(), Optional.empty()),
                JUnitXml.render(report));
    }

    /** A program that starts three threads, and then hands over this much for each message. */
    private static Result report(long tasks, long dispatches) throws Exception {
        return report(tasks, dispatches, Map.of());
    }

    private static Result report(long tasks, long dispatches, Map<String, String> observed) throws Exception {
        SampleProgram program =
                new SampleProgram().method("com.acme.Till", "add", "()V", counts(0, 0, 0), counts(10, 1, 16));
        List<Run> runs = new ArrayList<>();
        for (long n : List.of(1L, 100L, 200L)) {
            List<Snapshot> snapshots = new ArrayList<>();
            for (Snapshot snapshot : program.counts(n).snapshots()) {
                long handled = snapshot.mark().kind() == Mark.Kind.EXIT
                        ? n
                        : snapshot.mark().delivery();
                snapshots.add(new Snapshot(
                        snapshot.mark(), snapshot.threads(), new Handovers(3 + handled * tasks, handled * dispatches)));
            }
            observed.forEach(program::fingerprint);
            runs.add(Run.withDeliveryPoint(n, program.raw(n, snapshots), ThreadFilter.standard()));
        }
        Cost cost = Cost.of(Scenario.of("till", Expectation.EXACT), List.of(RunSet.of(runs)), Owners.standard());
        return Result.of(new Report(List.of(new Judge(Optional.empty(), List.of()).judge(cost, List.of())), false));
    }
}
