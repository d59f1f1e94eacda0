package dev.postage.report.cost;

import java.util.List;

/**
 * The overhead of one consumer loop over a lower-level loop of the same group.
 *
 * @param upper cost of the richer loop
 * @param lower cost of the barer loop
 */
public record Surcharge(Cost upper, Cost lower) {

    /**
     * Library over raw and framework over library of every group, in the order of the costs; only where both cover as many
     * messages and count in the same unit.
     */
    public static List<Surcharge> of(List<Cost> costs) {
        return LoopPairs.of(costs);
    }

    /** The metrics that were measured for both loops. */
    public List<MetricId> metrics() {
        return upper.figures().metricsSharedWith(lower.figures());
    }

    /** The overhead per message; negative if the richer loop is cheaper. */
    public Amount amount(MetricId metric) {
        return upper.steady(metric).minus(lower.steady(metric));
    }

    /** The overhead per message in a standard metric. */
    public Amount amount(Metric metric) {
        return amount((MetricId) metric);
    }
}
