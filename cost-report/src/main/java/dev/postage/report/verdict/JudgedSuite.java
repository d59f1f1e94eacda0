package dev.postage.report.verdict;

import dev.postage.report.baseline.DefaultLimit;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.baseline.SuiteLimits;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.platform.PlatformEffect;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The tests and listeners of a suite with their checked limits.
 *
 * @param cost what they cost
 * @param tests in the order of the cost
 * @param causes the changes in the code that explain broken limits on growth, starting with the one that explains most
 * @param notices the changes that explain growth which is too small to fail, in the same order
 */
public record JudgedSuite(
        SuiteCost cost,
        SuiteComparability comparability,
        List<JudgedTest> tests,
        List<GrowthCause> causes,
        List<GrowthCause> notices,
        SuiteCoverage coverage) {

    /** The same suite after a comparison across platforms. */
    public JudgedSuite with(PlatformEffect effect) {
        return with(comparability.with(comparability.gaps(), Optional.of(effect)));
    }

    private JudgedSuite with(SuiteComparability other) {
        return new JudgedSuite(cost, other, tests, causes, notices, coverage);
    }

    public JudgedSuite with(SuiteCoverage other) {
        return new JudgedSuite(cost, comparability, tests, causes, notices, other);
    }

    /** The same suite once these changed methods have been compared on other threads. */
    public JudgedSuite withBackground(Set<MethodKey> methods) {
        SuiteGaps remaining = comparability.gaps().without(methods);
        return with(comparability.with(remaining, comparability.platform())).with(coverage.withBackground(methods));
    }

    /** The same suite and causes, after further decisions about its rows. */
    public JudgedSuite withTests(List<JudgedTest> decided) {
        return explained(decided, causes, notices);
    }

    /** The checks of all its rows. */
    Stream<LimitCheck> checks() {
        return tests.stream().flatMap(test -> test.checks().stream());
    }

    /** The rows that a report lists. A set-up method is only worth a reader's time if it has grown. */
    public Stream<JudgedTest> reported() {
        return tests.stream()
                .filter(row -> !row.cost().isSetUp()
                        || row.editedGrowth().isPresent()
                        || coverage.unchecked().get(row.method()) == Unchecked.WAIVED
                        || row.checks().stream()
                                .anyMatch(check -> check.breaksDefault() || check.isWaivedBy(Waiver.SMALL)));
    }

    /** The same suite after its growth has been explained, which may have waived some of its tests' limits. */
    public JudgedSuite explained(List<JudgedTest> withWaivers, List<GrowthCause> found, List<GrowthCause> noticed) {
        return new JudgedSuite(cost, comparability, withWaivers, found, noticed, coverage);
    }

    /** The same suite with other checks, which have yet to be explained. */
    public JudgedSuite map(UnaryOperator<JudgedTest> recheck) {
        return explained(tests.stream().map(recheck).toList(), List.of(), List.of());
    }

    /** The rows that break a default limit. A second run may clear those that do not fail. */
    public List<JudgedTest> suspects() {
        return tests.stream()
                .filter(test -> test.checks().stream().anyMatch(LimitCheck::breaksDefault))
                .toList();
    }

    /** The counts of the edited tests in whose place the base's versions were judged. */
    public Stream<TestCost> replacedRows() {
        return IntStream.range(0, tests.size())
                .filter(row -> !tests.get(row).cost().equals(cost.tests().get(row)))
                .mapToObj(cost.tests()::get);
    }

    /** Whether there is a comparable baseline. */
    public boolean isCompared() {
        return comparability.baseline().isPresent()
                && comparability.differences().isEmpty();
    }

    /**
     * The metrics that the baseline limits by default but that the counts files lack. A report has to
     * name them.
     */
    public List<Verdict.Obstacle.UnmeasuredMetric> skippedDefaults() {
        return tests.stream()
                .flatMap(test -> test.before(Phase.STEADY).stream())
                .flatMap(recorded ->
                        Stream.concat(recorded.limitedBeyond(cost.metrics()).stream(), lostByPlatform(recorded)))
                .distinct()
                .map(metric -> Verdict.Obstacle.UnmeasuredMetric.of(
                        metric, cost.problems().uncountedMetrics()))
                .toList();
    }

    /** Whether one of the {@link #skippedDefaults} has become uncountable, and no other platform explains that. */
    boolean hasLostMetric() {
        Map<String, String> uncounted = cost.problems().uncountedMetrics();
        return !uncounted.isEmpty()
                && comparability.platform().isEmpty()
                && skippedDefaults().stream().anyMatch(skipped -> uncounted.containsKey(skipped.metric()));
    }

    private Stream<MetricId> lostByPlatform(Recorded entry) {
        return comparability.platform().stream()
                .flatMap(_ -> SuiteLimits.failing(entry.figures().metrics()).stream())
                .map(DefaultLimit::metric)
                .filter(metric -> !cost.metrics().contains(metric));
    }

    /** The metrics whose growth is limited but which the baseline did not measure. */
    public List<MetricId> missingInBaseline() {
        return tests.stream().flatMap(JudgedTest::missingInBaseline).distinct().toList();
    }

    /**
     * The verdict on the whole suite. Tests that are new since the baseline do not affect it, unless all of them are. Incomplete
     * counts can break a limit but cannot pass one.
     *
     * @param saving whether the costs are to be saved as a baseline, which also needs complete counts
     */
    public ExitCode exitCode(boolean saving) {
        if (checks().anyMatch(LimitCheck::fails) || coverage.outside().stream().anyMatch(LargeGrowth::fails)) {
            return ExitCode.LIMIT_BREACHED;
        }
        return SuiteGapRules.applyingTo(this, saving).isEmpty() ? ExitCode.WITHIN_LIMITS : ExitCode.NOT_COMPARABLE;
    }
}
