package dev.postage.agent.metrics;

import dev.postage.agent.instrument.ExtraMetric;
import java.util.ArrayList;
import java.util.List;

/** Creates the extra metrics from their labels. A new metric is registered here. */
public final class ExtraMetrics {
    private ExtraMetrics() {}

    /**
     * The metrics with these labels, in the same order and without duplicates.
     *
     * @throws IllegalArgumentException if a label is unknown or malformed
     */
    public static List<ExtraMetric> of(List<String> labels) {
        List<ExtraMetric> metrics = new ArrayList<>();
        for (int i = 0; i < labels.size(); i++) {
            if (labels.indexOf(labels.get(i)) == i) {
                metrics.add(create(labels.get(i), metrics.size()));
            }
        }
        return metrics;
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
