package dev.postage.report.document.section;

import dev.postage.report.document.section.comparison.FindingView;
import dev.postage.report.document.section.suite.SuiteSummary;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.VerdictFormatter;
import dev.postage.report.result.Judgement;
import dev.postage.report.result.PatchCoverage;
import dev.postage.report.result.Result;
import dev.postage.report.result.RowResult;
import dev.postage.report.result.ShardResult;
import dev.postage.report.result.TestSuite;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.verdict.accept.Acceptance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the results of a report, for its last line. */
final class ReportSummary {
    private ReportSummary() {}

    /** For example {@code 43 tests: 41 pass, 2 fail; 6 changed methods: 5 checked, 1 new}. */
    static String verdictCounts(Result report) {
        List<String> parts = new ArrayList<>();
        RunawaySection.count(report).ifPresent(parts::add);
        boolean inShard = ShardResult.in(report).isPresent();
        // beside ordinary tests, a failure may be that of a test or a module
        boolean withTests = inShard
                || ReportSections.comparesCommits(report)
                || report.suites().stream().anyMatch(suite -> suite.lines().isPresent());
        if (withTests && !report.failed().isEmpty()) {
            parts.add(PlainText.counted(report.failed().size(), "failure"));
        }
        List<? extends Result.Entry> scenarios = withTests ? report.measured() : report.scenarios();
        if (report.differences().isPresent()
                && scenarios.isEmpty()
                && report.suites().isEmpty()) {
            parts.add(inShard && report.failed().isEmpty() ? "no tests in this shard" : "no tests compared");
        } else if (!scenarios.isEmpty() || report.suites().isEmpty()) {
            parts.add(PlainText.counted(scenarios.size(), "scenario") + ": "
                    + VerdictFormatter.sums(scenarios.stream().map(RowResult::of)));
        }
        if (!report.suites().isEmpty()) {
            parts.add(SuiteSummary.of(report.suites()));
        }
        long accepted =
                report.acceptances().stream().filter(Acceptance::accepted).count();
        if (accepted > 0 && report.largeGrowth().findAny().isPresent()) {
            // growth outside the rows is in none of their sums
            parts.add(PlainText.counted(accepted, "cost") + " accepted");
        }
        if (!report.gaps().modules().isEmpty()) {
            parts.add(PlainText.counted(report.gaps().modules().size(), "module") + " not checked");
        }
        long missing = report.gaps().testNames().size();
        if (missing > 0) {
            parts.add(Numbers.whole(missing) + " without counts");
        }
        if (!report.gaps().benchmarks().isEmpty()) {
            parts.add(PlainText.counted(report.gaps().benchmarks().size(), "benchmark") + " not checked");
        }
        // the sections lead from a message to the changed code, whereas the summary starts with that code
        List<FindingView> views = new ArrayList<>(FindingView.of(report));
        Collections.reverse(views);
        views.forEach(view -> view.checked().ifPresent(parts::add));
        PatchCoverage coverage = PatchCoverage.of(report);
        int changed = coverage.rows().size();
        if (changed > 0) {
            parts.add(PlainText.counted(changed, "changed method") + ": " + methodCounts(coverage, inShard));
        }
        views.forEach(view -> parts.addAll(view.counts()));
        return String.join("; ", parts);
    }

    private static String methodCounts(PatchCoverage coverage, boolean inShard) {
        int added =
                (int) coverage.rows().stream().filter(PatchCoverage.Row::isNew).count();
        return Stream.of(
                        Map.entry(coverage.checked(), " checked"),
                        Map.entry(added, " new"),
                        Map.entry(coverage.unchecked().size() - added, inShard ? " left to the merge" : " not checked"))
                .filter(count -> count.getKey() > 0)
                .map(count -> Numbers.whole(count.getKey()) + count.getValue())
                .collect(Collectors.joining(", "));
    }

    /** The conditions of the measurement, which the page shows above its numbers. */
    static List<String> conditions(Result report) {
        Stream<String> java = Stream.concat(
                        Stream.of(report.rows().commonFingerprint()),
                        report.suites().stream().map(TestSuite::fingerprint))
                .filter(Fingerprint::hasJavaVersion)
                .map(conditions -> "Java " + conditions.javaVersion());
        Stream<String> baselines = Stream.concat(
                        report.measured().stream()
                                .flatMap(measured -> measured.judgement().baseline().stream())
                                .map(Judgement.Earlier::name),
                        report.suites().stream()
                                .flatMap(suite -> suite.baseline().stream())
                                .map(TestSuite.Comparison::name))
                .map(name -> "compared with baseline " + name);
        return Stream.concat(java, baselines).distinct().toList();
    }
}
