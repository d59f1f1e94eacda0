package dev.postage.report.cost;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A number that can be limited and compared: one metric in one phase.
 *
 * @param phase which part of the runs
 * @param id what is counted
 */
public record Measure(Phase phase, MetricId id) {
    /** A measure of a standard metric. */
    public Measure(Phase phase, Metric metric) {
        this(phase, (MetricId) metric);
    }

    /** The cost per message in this metric. */
    public static Measure steady(MetricId id) {
        return new Measure(Phase.STEADY, id);
    }

    /** The measures of the standard metrics, steady ones first. */
    public static List<Measure> all() {
        return all(MetricId.standard());
    }

    /** The measures of these metrics, steady ones first. */
    public static List<Measure> all(List<MetricId> metrics) {
        return Stream.of(Phase.values())
                .flatMap(phase -> metrics.stream().map(metric -> new Measure(phase, metric)))
                .toList();
    }

    /** The measure with this label or display name; empty if there is none. */
    public static Optional<Measure> labelled(String label) {
        return Stream.of(Phase.values())
                .filter(phase -> label.startsWith(phase.prefix()))
                .flatMap(phase -> MetricId.parse(label.substring(phase.prefix().length())).stream()
                        .map(metric -> new Measure(phase, metric)))
                .findFirst();
    }

    /**
     * What is counted, if that is a standard metric. {@link #id()} works for every metric.
     *
     * @throws IllegalStateException if it is an extra metric
     */
    public Metric metric() {
        if (id instanceof Metric metric) {
            return metric;
        }
        throw new IllegalStateException(id.label() + " is not a standard metric: call id() instead");
    }

    /** The name in limits, baselines and JSON, such as {@code blocks} or {@code cold.blocks}. */
    public String label() {
        return phase.prefix() + id.label();
    }

    /** The name that people read, such as {@code objects} or {@code cold.objects}. */
    public String displayName() {
        return phase.prefix() + id.displayName();
    }
}
