package dev.postage.report.verdict;

import dev.postage.report.baseline.DefaultLimit;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.baseline.SuiteLimits;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.platform.PlatformEffect;
import java.util.LinkedHashMap;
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
 * @param baseline the name of the baseline that they were to be compared with
 * @param differences the conditions that prevent a comparison with the baseline
 * @param tests in the order of the cost
 * @param unmeasured the built-in metrics that a limit of the user names but that the counts files lack
 * @param causes the changes in the code that explain broken limits on growth, starting with the one that explains most
 * @param notices the changes that explain growth which is too small to fail, in the same order
 * @param platform present if the baseline comes from another platform
 */
public record JudgedSuite(
        SuiteCost cost,
        Optional<String> baseline,
        List<Fingerprint.Difference> differences,
        List<JudgedTest> tests,
        List<Verdict.Obstacle.UnmeasuredMetric> unmeasured,
        List<GrowthCause> causes,
        List<GrowthCause> notices,
        SuiteGaps gaps,
        Optional<PlatformEffect> platform,
        SuiteAccount account) {

    /** The same suite after a comparison across platforms. */
    public JudgedSuite with(PlatformEffect effect) {
        return new JudgedSuite(
                cost, baseline, differences, tests, unmeasured, causes, notices, gaps, Optional.of(effect), account);
    }

    /** The same suite with another account. */
    public JudgedSuite with(SuiteAccount other) {
        return new JudgedSuite(cost, baseline, differences, tests, unmeasured, causes, notices, gaps, platform, other);
    }

    /** The same suite once these changed methods have been compared on other threads. */
    public JudgedSuite withBackground(Set<MethodKey> methods) {
        Map<CodeChange, String> uncounted = new LinkedHashMap<>(gaps.uncounted());
        uncounted.keySet().removeIf(change -> methods.contains(change.key()));
        return new JudgedSuite(
                cost,
                baseline,
                differences,
                tests,
                unmeasured,
                causes,
                notices,
                new SuiteGaps(uncounted, gaps.vanished(), gaps.failing()),
                platform,
                new SuiteAccount(
                        account.unchecked(),
                        account.tolerated(),
                        account.absent(),
                        account.changed(),
                        account.outside(),
                        methods,
                        account.lacking()));
    }

    /** The rows that a report lists. A set-up method is only worth a reader's time if it has grown. */
    public Stream<JudgedTest> reported() {
        return tests.stream()
                .filter(row -> !row.cost().isSetUp()
                        || row.editedGrowth().isPresent()
                        || account.unchecked().get(row.cost().method()) == Unchecked.WAIVED
                        || row.checks().stream()
                                .anyMatch(check -> check.breaksDefault() || Waiver.SMALL.explains(check.waiver())));
    }

    /** The same suite after its growth has been explained, which may have waived some of its tests' limits. */
    public JudgedSuite explained(List<JudgedTest> withWaivers, List<GrowthCause> found, List<GrowthCause> noticed) {
        return new JudgedSuite(
                cost, baseline, differences, withWaivers, unmeasured, found, noticed, gaps, platform, account);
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
        return baseline.isPresent() && differences.isEmpty();
    }

    /**
     * The metrics that the baseline limits by default but that the counts files lack. They do not fail the suite, so a report has
     * to name them.
     */
    public List<Verdict.Obstacle.UnmeasuredMetric> skippedDefaults() {
        return tests.stream()
                .flatMap(test -> test.before(Phase.STEADY).stream())
                .flatMap(recorded ->
                        Stream.concat(recorded.limitedBeyond(cost.metrics()).stream(), lostByPlatform(recorded)))
                .distinct()
                .map(metric -> Verdict.Obstacle.UnmeasuredMetric.of(metric, cost.uncountedMetrics()))
                .toList();
    }

    private Stream<MetricId> lostByPlatform(Recorded entry) {
        return platform.stream()
                .flatMap(any -> SuiteLimits.failing(entry.figures().metrics()).stream())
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
        if (tests.stream()
                        .flatMap(test -> test.checks().stream())
                        .anyMatch(check -> check.outcome() == LimitCheck.Outcome.BROKEN)
                || account.outside().stream().anyMatch(LargeGrowth::fails)) {
            return ExitCode.LIMIT_BREACHED;
        }
        return exitCodeWithinLimits(saving);
    }

    /** The same if no limit were broken. */
    public ExitCode exitCodeWithinLimits(boolean saving) {
        return SuiteGapRules.applyingTo(this, saving).isEmpty() ? ExitCode.WITHIN_LIMITS : ExitCode.NOT_COMPARABLE;
    }
}
