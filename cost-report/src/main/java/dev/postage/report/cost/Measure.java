package dev.postage.report.cost;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * A number that can be limited and compared: one metric in one phase.
 *
 * @param phase which part of the runs
 * @param id what is counted
 */
public record Measure(Phase phase, MetricId id) {
    /** The cost per message in this metric. */
    public static Measure steady(MetricId id) {
        return new Measure(Phase.STEADY, id);
    }

    /** The measure with this label or display name; empty if there is none. */
    public static Optional<Measure> labelled(String label) {
        return Stream.of(Phase.values())
                .filter(phase -> label.startsWith(phase.prefix()))
                .flatMap(phase -> MetricId.parse(label.substring(phase.prefix().length())).stream()
                        .map(metric -> new Measure(phase, metric)))
                .findFirst();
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
