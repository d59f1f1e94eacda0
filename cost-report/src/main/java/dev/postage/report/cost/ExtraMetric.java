package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import java.util.Map;
import java.util.TreeMap;

/**
 * Any metric other than the three standard ones.
 *
 * @param type its entry in the registry
 * @param label the type's key, followed by the argument in parentheses if the type takes one
 */
record ExtraMetric(MetricType type, String label) implements MetricId {
    @Override
    public String displayName() {
        return label;
    }

    @Override
    public long of(Counts counts) {
        return counts.extra(label);
    }

    @Override
    public Counts counts(long value) {
        return new Counts(0, 0, 0, new TreeMap<>(Map.of(label, value)));
    }
}
