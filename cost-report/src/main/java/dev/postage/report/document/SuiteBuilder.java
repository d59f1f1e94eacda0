package dev.postage.report.document;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.SuiteCost;
import dev.postage.report.cost.TestCost;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitCheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Converts a judged suite into its part of a document. */
final class SuiteBuilder {
    private SuiteBuilder() {}

    static TestSuite suite(JudgedSuite judged, ExitCode exitCode) {
        SuiteCost cost = judged.cost();
        return new TestSuite(
                Optional.empty(),
                exitCode.code(),
                cost.fingerprint().unit(),
                cost.jvms(),
                cost.fingerprint().entries(),
                MetricId.extras(cost.metrics()),
                judged.tests().stream()
                        .map(test -> test(test, cost.metrics(), judged.isCompared()))
                        .toList(),
                judged.tests().stream()
                        .flatMap(test -> test.checks().stream().map(check -> check(test.cost(), check)))
                        .toList(),
                judged.baseline().map(name -> comparison(name, judged)),
                cost.failedClasses(),
                cost.unfinishedFiles(),
                cost.metricProblems(),
                cost.uncountedMetrics(),
                MetricDetails.metrics(Stream.concat(judged.unmeasured().stream(), judged.skippedDefaults().stream())
                        .toList()));
    }

    private static TestSuite.Test test(JudgedTest test, List<MetricId> metrics, boolean compared) {
        TestCost cost = test.cost();
        TestSuite.Recorded recorded = new TestSuite.Recorded(
                test.firstBefore().map(Recorded::figures).map(Amounts::steady),
                test.laterBefore().map(Recorded::figures).map(Amounts::steady));
        return new TestSuite.Test(
                cost.names().get(0),
                cost.method(),
                cost.thrown(),
                cost.first(),
                cost.later(),
                compared ? Optional.of(recorded) : Optional.empty(),
                TestItem.largest(metrics, cost.first(), test.firstBefore()),
                cost.later()
                        .map(later -> TestItem.largest(metrics, later, test.laterBefore()))
                        .orElse(List.of()));
    }

    private static TestSuite.Check check(TestCost test, LimitCheck check) {
        return new TestSuite.Check(
                test.names().get(0),
                test.method().descriptor(),
                check.limit().measure(),
                check.outcome(),
                check.actual(),
                check.before(),
                check.allowed(),
                Optional.of(check.limit()));
    }

    private static TestSuite.Comparison comparison(String baseline, JudgedSuite judged) {
        Map<String, TestSuite.Condition> obstacles = new TreeMap<>();
        judged.differences()
                .forEach(each -> obstacles.put(
                        each.name(),
                        new TestSuite.Condition(
                                each.before().orElse(""), each.now().orElse(""))));
        return new TestSuite.Comparison(baseline, obstacles, judged.missingInBaseline());
    }
}
