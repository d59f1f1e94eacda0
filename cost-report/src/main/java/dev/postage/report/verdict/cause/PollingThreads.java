package dev.postage.report.verdict.cause;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Waiver;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Recognises the growth of a test that has started a polling thread, whose number of turns depends on timing. */
final class PollingThreads {
    /** How much more a call or a turn may cost, as in the wide and the strict limit on instructions. */
    private static final double LARGE = 1.75;

    private static final double SMALL = 1.05;

    private PollingThreads() {}

    /** Empty unless the row grew on such threads, and no changed method that it ran has become costlier. */
    static Optional<Waiver> excuse(OwnGrowth row, GrowthSize size, List<ChangeCost> costs) {
        TestCost test = row.test().cost();
        Counts others = test.row().firstHandedOver().plus(test.row().laterHandedOver());
        boolean polls = others.extra(MetricType.WAITS.key()) > 0
                || test.inclusive().stream().anyMatch(cost -> cost.events().getOrDefault(InclusiveCost.TURNS, 0L) > 0);
        if (row.isRequest()
                || test.whole().isEmpty()
                || !polls
                || row.grown().stream().anyMatch(check -> 2.0 * metricOf(check).of(others) < row.totalGrowth(check))
                || row.grown().stream()
                        .anyMatch(check -> hasHigherPrice(
                                row, metricOf(check), costs, size == GrowthSize.LARGE ? LARGE : SMALL))) {
            return Optional.empty();
        }
        return Optional.of(
                row.grown().stream().allMatch(check -> isWaiting(metricOf(check))) ? Waiver.IDLE : Waiver.POLLING);
    }

    private static boolean hasHigherPrice(OwnGrowth row, MetricId metric, List<ChangeCost> costs, double factor) {
        if (isWaiting(metric)) {
            return isHigher(row.totalBefore(), row.test().cost().ownInAllRuns(), metric, MetricType.WAITS.key(), factor)
                    || costs.stream()
                            .anyMatch(cost -> cost.change().callsMore()
                                    && cost.now().total().extra(InclusiveCost.TURNS) > 0
                                    && cost.before().extra(InclusiveCost.TURNS) == 0);
        }
        MetricId measured = metric instanceof Metric || MethodCost.OPERATIONS.contains(metric.label())
                ? metric
                : Metric.INSTRUCTIONS;
        return costs.stream().anyMatch(cost -> {
            MethodCost before = new MethodCost(cost.before(), Map.of());
            return 100 * cost.added(measured) >= row.growth(measured) * row.runs()
                    && isHigher(
                            before.byTurns(before).total(),
                            cost.now().byTurns(before).total(),
                            measured,
                            MethodCost.ENTRIES,
                            factor);
        });
    }

    /** False if either side has none of the units. */
    private static boolean isHigher(Counts before, Counts now, MetricId metric, String unit, double factor) {
        return now.extra(unit) > 0
                && (double) metric.of(now) * before.extra(unit) > factor * metric.of(before) * now.extra(unit)
                && !(isWaiting(metric) && metric.of(before) == 0);
    }

    private static boolean isWaiting(MetricId metric) {
        return metric.label().equals("waits.micros");
    }

    private static MetricId metricOf(LimitCheck check) {
        return check.limit().measure().id();
    }
}
