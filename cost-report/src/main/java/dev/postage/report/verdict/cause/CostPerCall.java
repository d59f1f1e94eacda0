package dev.postage.report.verdict.cause;

import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.Counts;

/**
 * What each call of a method costs in one metric, or each turn of a loop, or each wait.
 *
 * @param total the cost of all of them
 */
public record CostPerCall(double total, double calls) {
    /** @param unit the label of the event that counts as a call */
    static CostPerCall of(Counts counts, MetricId metric, String unit) {
        return new CostPerCall((double) metric.of(counts), (double) counts.extra(unit));
    }

    /** Whether a call costs more than so many times as much as before; false if either side made none. */
    public boolean exceeds(CostPerCall before, double factor) {
        return calls > 0 && total * before.calls > factor * before.total * calls;
    }

    /** Rounded down; there must have been a call. */
    public long mean() {
        return (long) (total / calls);
    }
}
