package dev.postage.report.verdict;

import dev.postage.report.baseline.SuiteLimits;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.NoiseThresholds;
import java.util.List;
import java.util.Set;

/**
 * Says how much of a change inside the JDK's classes another platform explains, for every kind of baseline. If the
 * program does the same work, the change is the platform's, and the baseline is adjusted by it. Other data can have the
 * same effect, so there is a ceiling.
 *
 * @param otherSystem whether the code uses the operating system, and that may be another
 * @param edited whether any code that ran has changed
 * @param metrics those that both sides measured
 */
public record PlatformRule(boolean otherSystem, boolean edited, List<MetricId> metrics) {
    /** The classes that each operating system implements in its own way, and the usual ways to reach them. */
    private static final List<String> SYSTEM_CLASSES = List.of(
            "java.io.File",
            "java.io.RandomAccessFile",
            "java.lang.Process",
            "java.net.",
            "java.nio.channels.",
            "java.nio.file.",
            "java.security.SecureRandom",
            "java.util.UUID",
            "sun.nio.ch.",
            "sun.nio.fs.",
            "io.netty.channel.");

    /** It is the program that asks for the others, such as writes and waits, so an update leaves them alone. */
    private static final Set<MetricType> UP_TO_THE_JDK = Set.of(
            MetricType.TIME,
            MetricType.LOCKS,
            MetricType.LOCKS_SHARED,
            MetricType.LOCKS_INSTRUCTIONS,
            MetricType.EXCEPTIONS,
            MetricType.EXCEPTION_FRAMES,
            MetricType.NATIVE_CALLS,
            MetricType.BYTES_COPIED);

    /** Whether the cost of using this class depends on the operating system. */
    public static boolean isSystemClass(String className) {
        return SYSTEM_CLASSES.stream().anyMatch(className::startsWith);
    }

    /**
     * The platform's share if the program does the same work: all of the change, or nothing in a metric that has grown
     * beyond the ceiling. All counts are totals of the messages.
     */
    public Counts explained(Counts jdkChange, Counts costBefore, long messages) {
        if (otherSystem && !edited) {
            return affected(jdkChange);
        }
        long floor = edited ? 0 : NoiseThresholds.PLATFORM_FLOOR * messages;
        Counts ceiling = ceiling(
                costBefore, edited ? NoiseThresholds.EDITED_PLATFORM_PERCENT : NoiseThresholds.PLATFORM_PERCENT);
        return affected(jdkChange).combine(ceiling, (change, most) -> change <= Math.max(most, floor) ? change : 0);
    }

    /** The most that the platform can have added to work that has changed too, and that had this cost before. */
    public Counts mayHaveAdded(Counts jdkChange, Counts costBefore) {
        return affected(jdkChange)
                .combine(ceiling(costBefore, NoiseThresholds.PLATFORM_PERCENT), Math::min)
                .positivePart();
    }

    /** The most that it can have saved there, at least 0. */
    public Counts mayHaveSaved(Counts jdkChange, Counts costBefore) {
        return Counts.ZERO
                .minus(affected(jdkChange))
                .combine(costBefore, Math::min)
                .positivePart();
    }

    private Counts ceiling(Counts cost, int percentOnSameSystem) {
        int percent = otherSystem ? NoiseThresholds.OTHER_SYSTEM_PERCENT : percentOnSameSystem;
        return cost.map(value -> value * percent / 100);
    }

    private Counts affected(Counts counts) {
        List<String> labels = metrics.stream()
                .filter(metric -> metric.type().isBuiltIn() && !SuiteLimits.isOperation(metric))
                .filter(metric -> otherSystem || UP_TO_THE_JDK.contains(metric.type()))
                .map(MetricId::label)
                .toList();
        return counts.filter(labels::contains);
    }
}
