package dev.postage.report.verdict.cause;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteLimits;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.suite.TestDetails;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.verdict.Allowance;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Origin;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a test's own cost has moved since the baseline. Its numbers are approximate, and serve only to rank and to weigh
 * evidence.
 *
 * @param test one that {@linkplain JudgedTest#comparesOwnCost compares its own cost}
 * @param grown the limits on growth that it breaks
 */
record OwnGrowth(JudgedTest test, List<LimitCheck> grown) {

    static OwnGrowth of(JudgedTest test) {
        return new OwnGrowth(test, test.grown());
    }

    /** Leaves out the rows whose own cost the baseline lacks. */
    static List<OwnGrowth> ofCompared(List<JudgedTest> rows) {
        return rows.stream()
                .filter(JudgedTest::comparesOwnCost)
                .map(OwnGrowth::of)
                .toList();
    }

    MethodKey method() {
        return test.cost().method();
    }

    /** Whether it is judged by the {@link RequestRules}. */
    boolean isRequest() {
        return test.cost().row().isRequest() && !test.predatesHandedOver();
    }

    /** Whether it waited more often than in the baseline, and grew no more than that many more rounds of polling can explain. */
    boolean polledLonger() {
        MetricId waits = MetricId.parse(MetricType.WAITS.key()).orElseThrow();
        return !grown.isEmpty()
                && knows(waits)
                && growth(waits) > 0
                && largestGrowth() <= NoiseThresholds.SIMILAR_WORK_FACTOR * (1 + relativeGrowth(waits));
    }

    /** Whether its code is known and its arguments are the same, so that only a change of code should make it grow. */
    boolean dependsOnCodeAlone() {
        return !now().uses().isEmpty() && now().arguments() == before().arguments();
    }

    /** If so, it has probably become the first test to use something. */
    boolean hasMoreOneTimeWork() {
        return oneTimeGrowth() > 0;
    }

    /** In instructions, over all its runs. */
    long oneTimeGrowth() {
        return now().oneTime(test.compared().available(Phase.STEADY)).instructions()
                - before().oneTime().instructions();
    }

    /** The methods and libraries that it ran. */
    Stream<MethodKey> code() {
        return now().uses().stream().map(TestDetails.Use::code);
    }

    /** What each of them cost in all its runs, without callees. */
    Map<MethodKey, Counts> selfCosts() {
        return now().uses().stream()
                .collect(Collectors.toMap(TestDetails.Use::code, TestDetails.Use::cost, Counts::plus));
    }

    private TestDetails now() {
        return test.cost().details().orElseThrow();
    }

    private SavedSuite.Details before() {
        return test.entry(Phase.STEADY).flatMap(SavedSuite.Entry::details).orElseThrow();
    }

    boolean breaks(MetricId metric) {
        return grown.stream().anyMatch(check -> check.limit().measure().id().equals(metric));
    }

    /** Whether it makes more SQL statements, HTTP calls or the like. */
    boolean breaksLimitOnOperations() {
        return grown.stream().map(check -> check.limit().measure().id()).anyMatch(SuiteLimits::isOperation);
    }

    boolean breaksRepeatableMetric() {
        return grown.stream()
                .map(check -> check.limit().measure().id())
                .anyMatch(metric -> !metric.type().isBuiltIn() || SuiteLimits.isOperation(metric));
    }

    /** Whether it breaks a limit on allocation, and only default limits on standard metrics, none of which has doubled. */
    boolean allocatesSlightlyMore() {
        return (breaks(Metric.BLOCKS) || breaks(Metric.BYTES))
                && grown.stream()
                        .map(LimitCheck::limit)
                        .allMatch(limit -> limit.origin() instanceof Origin.BuiltIn
                                && limit.measure().id() instanceof Metric)
                && largestGrowth() < 2;
    }

    boolean grewAtAll() {
        return !grown.isEmpty() || MetricId.standard().stream().anyMatch(metric -> growth(metric) > 0);
    }

    /** Whether it fell by more than one of its limits would let it grow. */
    boolean fellBeyondLimits() {
        return test.checks().stream()
                .filter(check -> check.before().isPresent() && check.allowed().isPresent())
                .anyMatch(check -> {
                    Allowance allowed = check.allowed().orElseThrow();
                    double before = value(check.before().orElseThrow());
                    return before - value(check.actual())
                            > Math.abs(allowed.total().doubleValue() / allowed.messages() - before);
                });
    }

    /** How many runs are compared. */
    long runs() {
        return test.compared().runs(Phase.STEADY).runs();
    }

    /** Whether the baseline has the metric for this test. */
    boolean knows(MetricId metric) {
        return test.meanBefore(Measure.steady(metric)).isPresent();
    }

    /** Per run, in a metric that it {@link #knows}. */
    double growth(MetricId metric) {
        return value(test.mean(Measure.steady(metric))) - meanBefore(metric);
    }

    /** As a share of the baseline's value plus one, because that may be zero. */
    double relativeGrowth(MetricId metric) {
        return growth(metric) / (1 + meanBefore(metric));
    }

    /** The same for the broken limit whose metric grew most. */
    double largestGrowth() {
        return grown.stream()
                .mapToDouble(check ->
                        value(check.actual()) / (1 + value(check.before().orElseThrow())))
                .max()
                .orElseThrow();
    }

    /** Per run, in a metric that it {@link #knows}. */
    double meanBefore(MetricId metric) {
        return value(test.meanBefore(Measure.steady(metric)).orElseThrow());
    }

    private static double value(Amount amount) {
        return (double) amount.difference() / amount.messages();
    }
}
