package dev.postage.report.document.section;

import dev.postage.report.document.Account;
import dev.postage.report.document.Judgement;
import dev.postage.report.document.PatchCoverage;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.ShardResult;
import dev.postage.report.document.TestSuite;
import dev.postage.report.document.section.comparison.FindingView;
import dev.postage.report.document.section.suite.SuiteSummary;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.VerdictFormatter;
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

    /** The sections lead from a message to the changed code, whereas the summary starts with that code. */
    private static Stream<FindingView> views(ReportDocument report) {
        List<FindingView> views = new ArrayList<>(FindingView.of(report));
        Collections.reverse(views);
        return views.stream();
    }

    private static long accepted(ReportDocument report) {
        return new Account(report)
                .acceptances().stream().filter(Acceptance::accepted).count();
    }

    /** For example {@code 43 tests: 41 pass, 2 fail; 6 changed methods: 5 checked, 1 new}. */
    static String verdictCounts(ReportDocument report) {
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
        List<? extends ReportDocument.Entry> scenarios = withTests ? report.measured() : report.scenarios();
        if (report.upgrade().isPresent()
                && scenarios.isEmpty()
                && report.suites().isEmpty()) {
            parts.add(inShard && report.failed().isEmpty() ? "no tests in this shard" : "no tests compared");
        } else if (!scenarios.isEmpty() || report.suites().isEmpty()) {
            parts.add(PlainText.counted(scenarios.size(), "scenario") + ": "
                    + VerdictFormatter.sums(scenarios.stream().map(Account::of)));
        }
        if (!report.suites().isEmpty()) {
            parts.add(SuiteSummary.of(report.suites()));
        }
        Account account = new Account(report);
        if (accepted(report) > 0 && account.largeGrowth().findAny().isPresent()) {
            // growth outside the rows is in none of their sums
            parts.add(PlainText.counted(accepted(report), "cost") + " accepted");
        }
        if (!account.uncheckedModules().isEmpty()) {
            parts.add(PlainText.counted(account.uncheckedModules().size(), "module") + " not checked");
        }
        long missing = account.missingTests().stream()
                .flatMap(tests -> tests.names().stream())
                .distinct()
                .count();
        if (missing > 0) {
            parts.add(Numbers.whole(missing) + " without counts");
        }
        if (!account.benchmarksOverBudget().isEmpty()) {
            parts.add(PlainText.counted(account.benchmarksOverBudget().size(), "benchmark") + " not checked");
        }
        views(report).forEach(view -> view.checked().ifPresent(parts::add));
        PatchCoverage coverage = PatchCoverage.of(report);
        int changed = coverage.rows().size();
        if (changed > 0) {
            parts.add(PlainText.counted(changed, "changed method") + ": " + methodCounts(coverage, inShard));
        }
        views(report).forEach(view -> parts.addAll(view.counts()));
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
    static List<String> conditions(ReportDocument report) {
        Stream<String> java = Stream.concat(
                        Stream.of(report.fingerprint()),
                        report.suites().stream().map(TestSuite::conditions))
                .flatMap(conditions -> Stream.ofNullable(conditions.get(Fingerprint.JAVA_VERSION)))
                .map(version -> "Java " + version);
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
