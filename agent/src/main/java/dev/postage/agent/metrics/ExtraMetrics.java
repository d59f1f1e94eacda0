package dev.postage.agent.metrics;

import dev.postage.agent.instrument.metric.ExtraMetric;
import dev.postage.agent.sites.BuiltInMetric;
import java.util.ArrayList;
import java.util.List;

/** Creates the metrics that are only counted on request, from their labels. */
public final class ExtraMetrics {
    private ExtraMetrics() {}

    /**
     * The metrics with these labels, in the same order and without duplicates. Built-in metrics are always counted, and left out here.
     *
     * @throws IllegalArgumentException if a label is unknown or malformed
     */
    public static List<ExtraMetric> of(List<String> labels) {
        List<ExtraMetric> metrics = new ArrayList<>();
        for (int i = 0; i < labels.size(); i++) {
            if (labels.indexOf(labels.get(i)) == i && !isBuiltIn(labels.get(i))) {
                metrics.add(create(labels.get(i), metrics.size()));
            }
        }
        return metrics;
    }

    private static boolean isBuiltIn(String label) {
        for (BuiltInMetric metric : BuiltInMetric.values()) {
            if (metric.label().equals(label)) {
                return true;
            }
        }
        return false;
    }

    private static ExtraMetric create(String label, int index) {
        int open = label.indexOf('(');
        return switch (open < 0 ? label : label.substring(0, open)) {
            case "calls" -> new CallsMetric(label, index);
            default ->
                throw new IllegalArgumentException(
                        "option metrics=" + label
                                + " names no known metric. Write it like metrics=calls(com.acme.Prices#lookUp), once for each metric");
        };
    }
}
