package dev.postage.report.verdict.platform;

import dev.postage.report.baseline.SuiteLimits;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.NoiseThresholds;
import java.util.List;
import java.util.Set;

/**
 * Says how much of a change inside the JDK's classes another platform explains, for every kind of baseline. Larger data
 * has the same effect as a costlier JDK, so growth is only put down to the platform if the program is unchanged.
 *
 * @param system what the calls into the operating system cost now, if it is another; otherwise zero
 * @param edited whether the program may have changed
 * @param metrics the metrics that both sides measured
 */
public record PlatformRule(Counts system, boolean edited, List<MetricId> metrics) {
    /**
     * The metrics that another JDK can change. The others, such as writes and waits, follow from what the program asks
     * for, so only another operating system can change them.
     */
    private static final Set<MetricType> UP_TO_THE_JDK = Set.of(
            MetricType.TIME,
            MetricType.LOCKS,
            MetricType.LOCKS_SHARED,
            MetricType.LOCKS_INSTRUCTIONS,
            MetricType.LOCKS_READ,
            MetricType.EXCEPTIONS,
            MetricType.EXCEPTION_FRAMES,
            MetricType.NATIVE_CALLS,
            MetricType.BYTES_COPIED,
            MetricType.BYTES_PROCESSED);

    /** Whether the code uses the operating system, and that is another. */
    public boolean otherSystem() {
        return system.instructions() > 0;
    }

    /**
     * The platform's share if the program does the same work: all of the change, or nothing in a metric that has grown
     * beyond the ceiling, or at all in an edited program. All counts are totals of the messages.
     */
    public Counts explained(Counts jdkChange, Counts costBefore, long messages) {
        Counts floor = jdkChange.map(change -> change > 0 ? NoiseThresholds.PLATFORM_FLOOR * messages : 0);
        Counts ceiling = edited
                ? Counts.ZERO
                : percentOf(costBefore, NoiseThresholds.PLATFORM_PERCENT)
                        .combine(floor, Math::max)
                        .plus(system);
        return affected(jdkChange).combine(ceiling.positivePart(), (change, most) -> change <= most ? change : 0);
    }

    /** The most that the platform can have added to work that has changed too, and that had this cost before. */
    public Counts mayHaveAdded(Counts jdkChange, Counts costBefore) {
        return affected(jdkChange)
                .combine(
                        otherSystem() ? bySystem(costBefore) : percentOf(costBefore, NoiseThresholds.PLATFORM_PERCENT),
                        Math::min)
                .positivePart();
    }

    /** The most that it can have saved there, at least 0. */
    public Counts mayHaveSaved(Counts jdkChange, Counts costBefore) {
        return Counts.ZERO
                .minus(affected(jdkChange))
                .combine(costBefore, Math::min)
                .positivePart();
    }

    /**
     * The part of a cost that another operating system may add. One system may allocate for a call where the other only
     * computes.
     */
    private Counts bySystem(Counts costBefore) {
        Counts allocation = NoiseThresholds.USUAL_COST.map(
                value -> value * costBefore.instructions() / NoiseThresholds.USUAL_COST.instructions());
        return percentOf(costBefore.combine(allocation, Math::max), NoiseThresholds.OTHER_SYSTEM_PERCENT)
                .combine(system, Math::min);
    }

    private static Counts percentOf(Counts cost, int percent) {
        return cost.map(value -> value * percent / 100);
    }

    private Counts affected(Counts counts) {
        List<String> labels = metrics.stream()
                .filter(metric -> metric.type().isBuiltIn() && !SuiteLimits.isOperation(metric))
                .filter(metric -> (otherSystem() && !edited) || UP_TO_THE_JDK.contains(metric.type()))
                .map(MetricId::label)
                .toList();
        return counts.filter(labels::contains);
    }
}
