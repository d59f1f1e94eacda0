package dev.postage.report.baseline;

import static dev.postage.report.runs.NoiseThresholds.MIN_RUNS_FOR_WRITE_LIMITS;

import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.suite.TestCost;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Chooses the {@link LimitProfile} for a suite's rows. The strict limits are saved with each row. Unless the gate is strict too, breaking them only
 * earns a notice, and the wider {@link #failing} limits decide the verdict.
 */
public final class SuiteLimits {
    private static final List<DefaultLimit> FAILING = DefaultLimit.parseAll(LimitProfile.SUITE.limits());
    private static final List<DefaultLimit> FAILING_IF_REPEATABLE =
            DefaultLimit.parseAll(LimitProfile.SUITE_REPEATABLE.limits());

    /** By refinements and metrics, which thousands of rows share. */
    private static final Map<List<?>, List<DefaultLimit>> STRICT = new ConcurrentHashMap<>();

    private SuiteLimits() {}

    /** The limits on these metrics that fail this row in a gate which is not strict. */
    public static List<DefaultLimit> failing(TestCost test, List<MetricId> metrics) {
        return on(metrics, test.dependsOnTiming() ? FAILING : FAILING_IF_REPEATABLE);
    }

    /** The limits on these metrics that fail any row. */
    public static List<DefaultLimit> failing(List<MetricId> metrics) {
        return on(metrics, FAILING);
    }

    private static List<DefaultLimit> on(List<MetricId> metrics, List<DefaultLimit> limits) {
        return limits.stream().filter(limit -> metrics.contains(limit.metric())).toList();
    }

    /** The limits of a test that runs once. */
    static List<DefaultLimit> ofSingleRun(List<MetricId> metrics) {
        return strict(List.of(LimitProfile.STRICT_FIRST_RUN, LimitProfile.STRICT_TEST), metrics);
    }

    /** The limits of a row's first runs ({@link Phase#COLD}) or later runs. */
    static List<DefaultLimit> of(TestCost test, Phase phase, List<MetricId> metrics) {
        List<LimitProfile> refinements = refinements(phase, test.runs(phase).runs());
        if (test.details().isPresent()) {
            refinements.add(LimitProfile.STRICT_TEST);
        }
        if (test.row().isRequest() && !isExactListener(test)) {
            refinements.add(LimitProfile.STRICT_REQUEST);
        }
        return strict(refinements, metrics);
    }

    /**
     * Whether a row is a listener whose later runs all allocate the same number of objects. A listener's row leaves out
     * the framework, so all its messages may well allocate the same.
     */
    private static boolean isExactListener(TestCost test) {
        return !test.method().className().isEmpty()
                && test.later()
                        .filter(runs -> runs.lowest().blocks() == runs.highest().blocks())
                        .isPresent();
    }

    /**
     * Whether a metric counts operations such as SQL statements, of which the same request makes the same number in any
     * run.
     */
    public static boolean isOperation(MetricId metric) {
        return metric.type().isBuiltIn()
                && LimitProfile.STRICT.growth(metric.type()).isPresent();
    }

    /** The default limits that this release saves for this many first runs ({@link Phase#COLD}) or later runs. */
    public static List<DefaultLimit> currentDefaults(List<MetricId> metrics, Phase phase, long runs) {
        return strict(refinements(phase, runs), metrics);
    }

    private static List<LimitProfile> refinements(Phase phase, long runs) {
        List<LimitProfile> refinements = new ArrayList<>();
        if (phase == Phase.COLD) {
            refinements.add(LimitProfile.STRICT_FIRST_RUN);
        }
        if (runs >= MIN_RUNS_FOR_WRITE_LIMITS) {
            refinements.add(LimitProfile.STRICT_MANY_RUNS);
        }
        return refinements;
    }

    /** The last refinement that lists a metric sets its limit. */
    private static List<DefaultLimit> strict(List<LimitProfile> refinements, List<MetricId> metrics) {
        return STRICT.computeIfAbsent(
                List.of(List.copyOf(refinements), List.copyOf(metrics)),
                _ -> DefaultLimit.of(
                        metric -> refinements.stream()
                                .filter(profile ->
                                        profile.ownGrowth(metric.type()).isPresent())
                                .reduce(LimitProfile.STRICT, (_, later) -> later),
                        metrics));
    }
}
