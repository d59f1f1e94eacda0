package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.NoiseThresholds;
import java.util.Map;

/** Derives the metric {@code classes} from the calls of the native methods that define a class. */
final class DefinedClasses {
    private static final String DEFINES = "java.lang.ClassLoader#defineClass";

    /** Fewer are one-time work: the JDK defines a class when a method handle has become hot, for example. */
    private static final int FEWEST = 8;

    private DefinedClasses() {}

    /** The cost with that metric, unless its native calls are unknown. */
    static Cost addedTo(Cost cost) {
        boolean known = cost.metrics().stream().anyMatch(metric -> metric.type() == MetricType.NATIVE_CALLS);
        if (!known) {
            return cost;
        }
        long defined = Items.of(cost.figures().steady(), MetricType.NATIVE_CALLS.key()).entrySet().stream()
                .filter(method -> method.getKey().startsWith(DEFINES))
                .mapToLong(Map.Entry::getValue)
                .sum();
        long messages = cost.figures().messages();
        boolean recurs = defined >= Math.max(FEWEST, messages / NoiseThresholds.MAX_MESSAGES_PER_LEAKED_OBJECT);
        Counts total = Counts.of(MetricType.CLASSES.key(), recurs ? defined : 0);
        return AddedMetrics.constant(cost, new ExtraMetric(MetricType.CLASSES, MetricType.CLASSES.key()), total);
    }
}
