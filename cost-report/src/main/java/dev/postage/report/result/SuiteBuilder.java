package dev.postage.report.result;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.suite.RowDetails;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.cost.suite.TestDetails;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.UncountedRuns;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitCheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Converts a judged suite into its part of a result. */
final class SuiteBuilder {
    private SuiteBuilder() {}

    static TestSuite suite(JudgedSuite judged, ExitCode exitCode, Optional<SuiteLineCosts> lines) {
        SuiteCost cost = judged.cost();
        return new TestSuite(
                Optional.empty(),
                exitCode.code(),
                cost.fingerprint().unit(),
                cost.source().jvms(),
                cost.fingerprint().entries(),
                MetricId.extras(cost.metrics()),
                judged.reported()
                        .map(test -> test(test, cost.metrics(), judged.isCompared()))
                        .toList(),
                judged.reported()
                        .flatMap(test -> test.checks().stream().map(check -> check(test, check)))
                        .toList(),
                judged.comparability().baseline().map(name -> comparison(name, judged)),
                cost.problems().failedClasses().stream()
                        .map(code -> UncountedRuns.marked(
                                code,
                                name -> cost.code().files().loaded().stream()
                                        .anyMatch(type ->
                                                !type.ofTests() && type.name().equals(name))))
                        .toList(),
                cost.source().unfinishedFiles(),
                cost.problems().metricProblems(),
                cost.problems().uncountedMetrics(),
                MetricDetails.metrics(
                        Stream.concat(judged.comparability().unmeasured().stream(), judged.skippedDefaults().stream())
                                .toList()),
                judged.causes().stream().map(SuiteBuilder::cause).toList(),
                judged.notices().stream().map(SuiteBuilder::cause).toList(),
                cost.problems().leftOut().entrySet().stream()
                        .map(test -> new TestSuite.LeftOut(TestCost.nameOf(test.getKey()), test.getValue()))
                        .toList(),
                cost.beyondRows().process(),
                cost.source().snapshots(),
                cost.problems().warnings(),
                NotCompared.of(judged),
                Optional.of(Checked.of(judged)),
                lines);
    }

    private static TestSuite.Cause cause(GrowthCause cause) {
        return new TestSuite.Cause(
                ChangedCode.of(cause.change()),
                cause.tests().stream()
                        .map(JudgedTest::cost)
                        .map(test -> new TestSuite.TestName(
                                test.names().getFirst(), test.method().descriptor()))
                        .toList(),
                cause.alternatives().stream().map(ChangedCode::of).toList(),
                cause.isIndirect() ? Optional.of(true) : Optional.empty());
    }

    private static TestSuite.Test test(JudgedTest test, List<MetricId> metrics, boolean compared) {
        TestCost cost = test.cost();
        Optional<Recorded> first = test.firstBefore().map(SavedSuite.Entry::costs);
        Optional<Recorded> later = test.laterBefore().map(SavedSuite.Entry::costs);
        TestSuite.Recorded recorded = new TestSuite.Recorded(
                first.map(Recorded::figures).map(Amounts::steady),
                later.map(Recorded::figures).map(Amounts::steady));
        TestCost shown =
                test.checks().stream().allMatch(check -> check.limit().needsBaseline()) ? cost : cost.withScaffolding();
        long repeats = compared ? Long.MAX_VALUE : repeatedStatements(cost);
        return new TestSuite.Test(
                cost.names().getFirst(),
                cost.method(),
                cost.runs().thrown(),
                cost.first(),
                cost.later(),
                compared ? Optional.of(recorded) : Optional.empty(),
                cost.first().runs() == 0 ? List.of() : TestItem.largest(metrics, shown.first(), first, repeats),
                shown.later()
                        .map(runs -> TestItem.largest(metrics, runs, later, repeats))
                        .orElse(List.of()),
                cost.details().map(details -> oneTime(cost, details)),
                test.firstBefore()
                        .flatMap(SuiteBuilder::oneTime)
                        .map(ofFirst -> new TestSuite.Recorded(
                                Optional.of(ofFirst), test.laterBefore().flatMap(SuiteBuilder::oneTime))),
                cost.details().map(TestDetails::expectsException).filter(expects -> expects),
                Optional.of(cost.row())
                        .filter(RowDetails::isRequest)
                        .map(row -> new TestSuite.Request(row.kind(), row.failed(), row.nested())),
                Optional.of(true).filter(_ -> cost.row().continued()),
                Optional.of(true)
                        .filter(_ ->
                                cost.row().kind() == RowKind.TEST && cost.row().handsOver()),
                cost.isSetUp() ? Optional.of(true) : Optional.empty(),
                test.diagnosis().contributors().stream().map(ChangedCode::of).toList(),
                test.diagnosis().rule(),
                Optional.empty());
    }

    /** The most statements that the main code can have repeated. The rest may be fixtures, saved one by one. */
    private static long repeatedStatements(TestCost row) {
        if (row.whole().isEmpty() || row.row().kind() != RowKind.TEST) {
            return Long.MAX_VALUE;
        }
        return row.inclusive().stream()
                .filter(cost -> cost.events().containsKey("sql.statements"))
                .map(MethodCost::of)
                .filter(cost -> cost.total().extra("sql.statements") > cost.calls())
                .mapToLong(cost -> cost.total().extra("sql.statements"))
                .sum();
    }

    private static TestSuite.Recorded oneTime(TestCost cost, TestDetails details) {
        return new TestSuite.Recorded(
                Optional.of(mean(details.firstOneTime(), cost.first().runs())),
                cost.later().map(later -> mean(details.laterOneTime(), later.runs())));
    }

    private static Optional<Amounts> oneTime(SavedSuite.Entry entry) {
        return entry.details()
                .map(details -> mean(details.oneTime(), entry.costs().figures().messages()));
    }

    private static Amounts mean(Counts total, long runs) {
        return Amounts.each(MetricId.standard(), metric -> new Amount(metric.of(total), Math.max(1, runs)));
    }

    private static TestSuite.Check check(JudgedTest judged, LimitCheck check) {
        TestCost test = judged.cost();
        return new TestSuite.Check(
                test.names().getFirst(),
                test.method().descriptor(),
                check.limit().measure(),
                check.outcome(),
                check.actual(),
                check.before(),
                check.allowed(),
                Optional.of(check.limit()),
                check.waiver(),
                check.before()
                        .flatMap(before ->
                                judged.meanBefore(check.limit().measure()).filter(saved -> !saved.equals(before))));
    }

    private static TestSuite.Comparison comparison(String baseline, JudgedSuite judged) {
        Map<String, TestSuite.Condition> obstacles = new TreeMap<>();
        judged.comparability()
                .differences()
                .forEach(each -> obstacles.put(
                        each.name(),
                        new TestSuite.Condition(
                                each.before().orElse(""), each.now().orElse(""))));
        return new TestSuite.Comparison(
                baseline,
                obstacles,
                judged.missingInBaseline(),
                judged.comparability().platform(),
                List.copyOf(judged.coverage().lacking()));
    }
}
