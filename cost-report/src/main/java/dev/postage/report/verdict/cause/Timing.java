package dev.postage.report.verdict.cause;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.report.baseline.DefaultLimit;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.change.GrowthSize;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.List;
import java.util.Map;

/** The rules for growth that comes from timing: more turns of a loop that polls, or a new connection. */
final class Timing {
    /** A round of polling rarely costs exactly the same in another run. */
    private static final int MOST_PER_WAIT_FACTOR = 2;

    /** A changed method with a smaller share of the growth is not why a thread costs more. */
    private static final int NOTABLE_PERCENT = 1;

    static final Rule<GrownRow> POLLING_THREAD = new Rule<>(
            "polling thread",
            "Growth on a polling thread that a test has started is waived, while each call or turn of its changed"
                    + " methods keeps the limit on instructions.",
            Timing::grewOnPollingThread);

    static final Rule<GrownRow> LONGER_WAITS = new Rule<>(
            "longer waits",
            "Growth is waived if unchanged code waited more often, and the test costs at most " + MOST_PER_WAIT_FACTOR
                    + " times as much for each wait.",
            Timing::onlyPolledLonger);

    static final Rule<GrownRow> REQUEST_NOISE = new Rule<>(
            "request noise",
            "The growth of requests is waived if another order explains it, or a new connection for one in "
                    + NoiseThresholds.RARE_EVENT_DIVISOR + " of them.",
            it -> RequestMix.isNoise(it.row()));

    private Timing() {}

    static Waiver waiverOfPolling(GrownRow grown) {
        return grown.row().grown().stream().allMatch(check -> isWaiting(metricOf(check)))
                ? Waiver.IDLE
                : Waiver.POLLING;
    }

    private static boolean grewOnPollingThread(GrownRow grown) {
        OwnGrowth row = grown.row();
        TestCost test = grown.cost();
        Counts others = test.row().firstHandedOver().plus(test.row().laterHandedOver());
        boolean polls = others.extra(MetricType.WAITS.key()) > 0
                || test.inclusive().stream().anyMatch(cost -> cost.events().getOrDefault(InclusiveCost.TURNS, 0L) > 0);
        return polls
                && !row.isRequest()
                && test.whole().isPresent()
                // the effect of a library or a resource cannot be measured per call
                && grown.linked().stream().noneMatch(change -> change.kind().isFile())
                && row.grown().stream()
                        .allMatch(check ->
                                Shares.accountsFor((double) metricOf(check).of(others), row.totalGrowth(check))
                                        && !hasHigherPrice(grown, metricOf(check)));
    }

    private static boolean hasHigherPrice(GrownRow grown, MetricId metric) {
        OwnGrowth row = grown.row();
        List<ChangeCost> costs = grown.suite().costs().in(row);
        double factor = allowedFactor(grown.size());
        if (isWaiting(metric)) {
            CostPerCall before = CostPerCall.of(row.totalBefore(), metric, MetricType.WAITS.key());
            CostPerCall now = CostPerCall.of(grown.cost().ownInAllRuns(), metric, MetricType.WAITS.key());
            return (before.total() > 0 && now.exceeds(before, factor))
                    || costs.stream().anyMatch(Timing::beginsToPoll);
        }
        MetricId measured = GrowthShares.isMeasured(metric) ? metric : Metric.INSTRUCTIONS;
        return costs.stream()
                .filter(cost -> 100 * cost.added(measured) >= NOTABLE_PERCENT * row.growth(measured) * row.runs())
                .anyMatch(cost -> {
                    MethodCost before = new MethodCost(cost.before(), Map.of());
                    return CostPerCall.of(cost.now().byTurns(before).total(), measured, MethodCost.ENTRIES)
                            .exceeds(
                                    CostPerCall.of(before.byTurns(before).total(), measured, MethodCost.ENTRIES),
                                    factor);
                });
    }

    private static double allowedFactor(GrowthSize size) {
        LimitProfile limits = size == GrowthSize.LARGE ? LimitProfile.SUITE : LimitProfile.STRICT;
        return 1
                + DefaultLimit.of(limits, List.of(Metric.INSTRUCTIONS))
                                .get(0)
                                .percent()
                                .doubleValue()
                        / 100;
    }

    private static boolean beginsToPoll(ChangeCost cost) {
        return cost.change().callsMore()
                && cost.now().total().extra(InclusiveCost.TURNS) > 0
                && cost.before().extra(InclusiveCost.TURNS) == 0;
    }

    private static boolean onlyPolledLonger(GrownRow grown) {
        OwnGrowth row = grown.row();
        MetricId waits = MetricId.parse(MetricType.WAITS.key()).orElseThrow();
        return !row.isRequest()
                && row.knows(waits)
                && row.growth(waits) > 0
                // both are multiples of what the base had
                && !new CostPerCall(row.largestGrowth(), 1 + row.relativeGrowth(waits))
                        .exceeds(new CostPerCall(1, 1), MOST_PER_WAIT_FACTOR)
                && grown.changes().reaching(row).stream()
                        .noneMatch(change -> grown.changes().reach().maySleep(change, row))
                && grown.costs().stream()
                        .noneMatch(cost -> cost.change().callsMore()
                                && (cost.entriesBefore() == 0 || cost.costsMorePerCall(Metric.INSTRUCTIONS)));
    }

    private static boolean isWaiting(MetricId metric) {
        return metric.type() == MetricType.WAIT_MICROS;
    }

    private static MetricId metricOf(LimitCheck check) {
        return check.limit().measure().id();
    }
}
