package dev.postage.report.verdict;

import dev.postage.report.cost.MetricId;
import java.util.List;
import java.util.stream.Stream;

/**
 * The metrics whose steady cost differs from the baseline's by more than they vary. Only metrics that both sides
 * measured can move.
 *
 * @param lower the metrics that fell, the standard ones first
 * @param higher the metrics that grew, whether or not a limit allows it
 */
public record Movement(List<MetricId> lower, List<MetricId> higher) {
    /** Nothing moved, or there is nothing to compare with. */
    public static final Movement NONE = new Movement(List.of(), List.of());

    public Movement {
        lower = List.copyOf(lower);
        higher = List.copyOf(higher);
    }

    /** Whether one metric fell and another grew, which is never an improvement. */
    public boolean isMixed() {
        return !lower.isEmpty() && !higher.isEmpty();
    }

    /** The metrics that grew, followed by the metrics that fell. */
    List<MetricId> all() {
        return Stream.concat(higher.stream(), lower.stream()).toList();
    }
}
