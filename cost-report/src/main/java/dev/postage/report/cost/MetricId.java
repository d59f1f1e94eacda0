package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Identifies a metric: one of the three standard ones, which every result has, or an extra one such as
 * {@code calls(com.acme.Prices#lookUp)}. Immutable; two IDs with the same label are equal.
 */
public sealed interface MetricId permits Metric, ExtraMetric {
    /** Instructions, objects and bytes. */
    static List<MetricId> standard() {
        return List.of(Metric.values());
    }

    /** The estimate of processor time. */
    static MetricId time() {
        return new ExtraMetric(MetricType.TIME, MetricType.TIME.key());
    }

    /** The metric with this label or display name; empty if there is none. */
    static Optional<MetricId> parse(String text) {
        return ParsedMetrics.get(text);
    }

    /**
     * The standard metrics, followed by those with these labels in alphabetical order.
     *
     * @throws IllegalArgumentException if a label is not that of a metric
     */
    static List<MetricId> standardAnd(Collection<String> extraLabels) {
        Stream<MetricId> extra = extraLabels.stream()
                .sorted()
                .map(label -> parse(label).orElseThrow(() -> new IllegalArgumentException(unknown(label))));
        return Stream.concat(standard().stream(), extra).distinct().toList();
    }

    /** These metrics without the three standard ones. */
    static List<MetricId> extras(Collection<MetricId> metrics) {
        return metrics.stream().filter(metric -> metric instanceof ExtraMetric).toList();
    }

    /** The labels of those among these metrics that are only measured on request. */
    static List<String> requested(Collection<MetricId> metrics) {
        return metrics.stream()
                .filter(metric -> metric.type().onRequest()
                        || metric.type().isPeak()
                        || metric.type() == MetricType.COMPILED_BYTES)
                .map(MetricId::label)
                .toList();
    }

    /** The error message for a text that {@link #parse} rejects. */
    static String unknown(String text) {
        return "unknown metric '" + text + "': " + MetricSuggestions.forUnknown(text);
    }

    /** Its entry in the registry. */
    MetricType type();

    /** The name in limits, baselines and JSON. */
    String label();

    /** The name that people read. */
    String displayName();

    /** This metric's value in the counts. */
    long of(Counts counts);

    /** Counts that hold this value for this metric and zero for all others. */
    default Counts counts(long value) {
        return Counts.of(label(), value);
    }
}
