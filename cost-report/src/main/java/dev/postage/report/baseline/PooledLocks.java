package dev.postage.report.baseline;

import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.runs.Items;
import java.util.Map;

/**
 * The part of {@code locks.shared} that follows timing. If a message runs on several threads, they may get the same
 * connection from a pool or different ones, and its tasks may be batched. Either changes how often a name is counted,
 * but adds no name.
 */
public final class PooledLocks {
    private PooledLocks() {}

    /** How much of a metric's growth over all messages this may explain; zero for other metrics. */
    public static long growth(Recorded lower, Recorded higher, MetricId metric) {
        if (!followsTiming(lower, metric) && !followsTiming(higher, metric)) {
            return 0;
        }
        Map<String, Long> more = Items.of(higher.figures().steady(), metric.label());
        return Items.of(lower.figures().steady(), metric.label()).entrySet().stream()
                .mapToLong(lock -> Math.max(0, more.getOrDefault(lock.getKey(), 0L) - lock.getValue()))
                .sum();
    }

    /**
     * Whether a metric counts locks whose number depends on timing in this entry, so that no fixed number is a safe
     * limit.
     */
    public static boolean followsTiming(Recorded entry, MetricId metric) {
        if (metric.type() != MetricType.LOCKS_SHARED && metric.type() != MetricType.LOCKS_READ) {
            return false;
        }
        return entry.metadata().serviceRow().isPresent()
                || (entry.figures().steady().extra(MetricType.HANDOFFS.key()) > 0 && !Noise.isExact(entry, metric));
    }
}
