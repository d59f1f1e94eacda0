package dev.postage.report.upgrade.releases;

import dev.postage.report.baseline.DefaultLimit;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Chooses the metric that a search over releases follows if the user names none. */
final class MostChanged {
    /** A count that changed by less than this share does not explain a clear change in time. */
    private static final double NOTABLE = 0.05;

    private MostChanged() {}

    /**
     * The metric with the largest relative change, in either direction. Built-in metrics without a default limit are never
     * chosen: they move with almost every release. The estimate of time is only chosen if it moved and no count explains that.
     */
    static MetricId between(Cost first, Cost last) {
        Recorded before = Recorded.of(first);
        Recorded after = Recorded.of(last);
        List<MetricId> moved = first.figures().metricsSharedWith(last.figures()).stream()
                .filter(metric -> !metric.type().isBuiltIn()
                        || metric.type().defaultLimit().isPresent())
                .filter(metric -> before.movedTo(after, Measure.steady(metric)) != 0)
                .toList();
        ToDoubleFunction<MetricId> change =
                metric -> metric.type().isTime() ? NOTABLE : change(first.steady(metric), last.steady(metric), metric);
        return moved.stream().max(Comparator.comparingDouble(change)).orElse(Metric.INSTRUCTIONS);
    }

    private static double change(Amount before, Amount after, MetricId metric) {
        double distance = Math.abs(after.minus(before).difference());
        if (!metric.type().isBuiltIn()) {
            return distance / Math.max(1, before.difference());
        }
        // these are often zero on one side, so a change is measured against the floor of the default limit
        double floor = DefaultLimit.current(List.of(metric)).getFirst().floor().doubleValue() * before.messages();
        return distance / Math.max(Math.max(1, floor), (double) Math.min(before.difference(), after.difference()));
    }
}
