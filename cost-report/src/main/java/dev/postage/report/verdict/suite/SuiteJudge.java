package dev.postage.report.verdict.suite;

import dev.postage.report.baseline.DefaultLimit;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteLimits;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.verdict.AppliedLimits;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.ScopedLimit;
import dev.postage.report.verdict.SuiteComparability;
import dev.postage.report.verdict.SuiteCoverage;
import dev.postage.report.verdict.SuiteGaps;
import dev.postage.report.verdict.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Judges the tests and listeners of a suite by limits and a baseline.
 *
 * @param baseline empty when none was asked for; it is comparable only if every condition but the platform is the same
 * @param commandLine limits given on the command line
 */
public record SuiteJudge(Optional<SavedSuite> baseline, List<ScopedLimit> commandLine) {

    /** Checks the limits of each test. */
    public JudgedSuite judge(SuiteCost suite) {
        List<Fingerprint.Difference> differences = differences(suite);
        Optional<SavedSuite> comparable = baseline.filter(_ -> differences.isEmpty());
        List<ScopedLimit> ofEndpoints = limitsOfEndpoints(suite);
        // most checks find no SQL or I/O on either side, and one instance serves them all
        Map<LimitCheck, LimitCheck> idle = new HashMap<>();
        List<JudgedTest> tests = suite.tests().stream()
                .map(test -> JudgedTest.unchecked(test, comparable))
                .map(test -> test.checked(limits(test, suite.metrics(), ofEndpoints)))
                .map(test -> test.with(test.checks().stream()
                        .map(check ->
                                check.actual().difference() == 0 ? idle.computeIfAbsent(check, same -> same) : check)
                        .toList()))
                .toList();
        SuiteComparability comparability = new SuiteComparability(
                baseline.map(saved -> saved.file().name()),
                differences,
                unmeasured(suite),
                comparable.map(saved -> SuiteGaps.of(suite, tests, saved)).orElse(SuiteGaps.NONE),
                Optional.empty());
        return new JudgedSuite(suite, comparability, tests, List.of(), List.of(), SuiteCoverage.NONE);
    }

    private List<Fingerprint.Difference> differences(SuiteCost suite) {
        return baseline.stream()
                .flatMap(saved -> saved.file().scenarios().values().stream())
                .map(Recorded::fingerprint)
                .distinct()
                .flatMap(conditions ->
                        PlatformChange.obstaclesAmong(conditions.differencesTo(suite.fingerprint())).stream())
                .distinct()
                .toList();
    }

    private List<Verdict.Obstacle.UnmeasuredMetric> unmeasured(SuiteCost suite) {
        return commandLine.stream()
                .map(scoped -> scoped.limit().metric())
                .filter(metric -> isAbsentBuiltIn(metric, suite.metrics()))
                .distinct()
                .map(metric -> Verdict.Obstacle.UnmeasuredMetric.of(
                        metric, suite.problems().uncountedMetrics()))
                .toList();
    }

    /** A fixed limit that was chosen for tests says nothing about the server that they call. */
    private List<ScopedLimit> limitsOfEndpoints(SuiteCost suite) {
        List<String> tests = suite.tests().stream()
                .filter(test -> !test.row().isRequest())
                .flatMap(test -> test.names().stream())
                .toList();
        return commandLine.stream()
                .filter(scoped -> scoped.limit().needsBaseline() || scoped.fitsNone(tests))
                .toList();
    }

    private List<Limit> limits(JudgedTest test, List<MetricId> metrics, List<ScopedLimit> ofEndpoints) {
        List<ScopedLimit> given = test.cost().isSetUp() ? List.of() : commandLine;
        if (test.method().className().isEmpty()) {
            given = ofEndpoints.stream()
                    .filter(scoped -> !scoped.isMeantForParentOf(test.method().name()))
                    .toList();
        }
        List<DefaultLimit> defaults = baseline.isEmpty()
                ? List.of()
                : test.before(Phase.STEADY)
                        .map(Recorded::defaultLimits)
                        // without an entry nothing can grow, and two unchecked limits are enough to show that
                        .orElseGet(() -> SuiteLimits.currentDefaults(
                                List.of(Metric.INSTRUCTIONS, Metric.BLOCKS),
                                test.cost().available(Phase.STEADY),
                                1));
        return AppliedLimits.choose(test.cost().names(), List.of(), given, Limit.of(defaults)).applied().stream()
                .filter(limit -> !isAbsentBuiltIn(limit.metric(), metrics))
                .toList();
    }

    private static boolean isAbsentBuiltIn(MetricId metric, List<MetricId> measured) {
        return metric.type().isBuiltIn() && !measured.contains(metric);
    }
}
