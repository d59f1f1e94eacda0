package dev.postage.report.verdict.cause;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.report.baseline.DefaultLimit;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.methods.MethodDiff;
import dev.postage.report.cost.methods.MetricDiff;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.change.GrowthSize;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.List;

/** The rules for growth that comes from timing: more turns of a loop that polls, or a new connection. */
final class TimingRules {
    /** A round of polling rarely costs exactly the same in another run. */
    private static final int MOST_PER_WAIT_FACTOR = 2;

    /** A changed method with a smaller share of the growth is not why a thread costs more. */
    private static final int NOTABLE_PERCENT = 1;

    static final Rule<GrownRow> POLLING_THREAD = new Rule<>(
            "polling thread",
            "Growth on a polling thread that a test has started is waived, while each call or turn of its changed"
                    + " methods keeps the limit on instructions.",
            TimingRules::grewOnPollingThread);

    static final Rule<GrownRow> LONGER_WAITS = new Rule<>(
            "longer waits",
            "Growth is waived if unchanged code waited more often, and the test costs at most " + MOST_PER_WAIT_FACTOR
                    + " times as much for each wait.",
            TimingRules::onlyPolledLonger);

    static final Rule<GrownRow> REQUEST_NOISE = new Rule<>(
            "request noise",
            "The growth of requests is waived if another order explains it, or a new connection for one in "
                    + NoiseThresholds.RARE_EVENT_DIVISOR + " of them.",
            it -> RequestMix.isNoise(it.row()));

    private TimingRules() {}

    static Waiver waiverOfPolling(GrownRow grown) {
        return grown.row().grown().stream().allMatch(check -> isWaiting(check.metric())) ? Waiver.IDLE : Waiver.POLLING;
    }

    private static boolean grewOnPollingThread(GrownRow grown) {
        OwnGrowth row = grown.row();
        TestCost test = grown.cost();
        Counts others =
                test.row().handedOver().first().plus(test.row().handedOver().later());
        boolean polls = others.extra(MetricType.WAITS.key()) > 0
                || test.inclusive().stream().anyMatch(cost -> cost.events().getOrDefault(InclusiveCost.TURNS, 0L) > 0);
        return polls
                && !row.isRequest()
                && test.whole().isPresent()
                // the effect of a library or a resource cannot be measured per call
                && grown.linked().stream().noneMatch(change -> change.kind().isFile())
                && row.grown().stream()
                        .allMatch(check ->
                                Shares.accountsFor((double) check.metric().of(others), row.totalGrowth(check))
                                        && !hasHigherPrice(grown, check.metric()));
    }

    private static boolean hasHigherPrice(GrownRow grown, MetricId metric) {
        OwnGrowth row = grown.row();
        List<ChangeCost> costs = grown.suite().costs().in(row);
        double factor = allowedFactor(grown.size());
        if (isWaiting(metric)) {
            Counts before = row.totalBefore();
            Counts now = grown.cost().ownInAllRuns();
            String waits = MetricType.WAITS.key();
            MetricDiff perWait =
                    new MetricDiff(metric.of(before), before.extra(waits), metric.of(now), now.extra(waits));
            return (perWait.before() > 0 && perWait.exceeds(factor))
                    || costs.stream().anyMatch(TimingRules::beginsToPoll);
        }
        MetricId measured = GrowthShares.isMeasured(metric) ? metric : Metric.INSTRUCTIONS;
        return costs.stream()
                .filter(cost -> 100 * cost.added(measured) >= NOTABLE_PERCENT * row.growth(measured) * row.runs())
                .map(cost -> new MethodDiff(cost.measured().before(), cost.now()))
                .anyMatch(diff -> diff.byTurns().in(measured::of).exceeds(factor));
    }

    private static double allowedFactor(GrowthSize size) {
        LimitProfile limits = size == GrowthSize.LARGE ? LimitProfile.SUITE : LimitProfile.STRICT;
        DefaultLimit limit =
                DefaultLimit.of(limits, List.of(Metric.INSTRUCTIONS)).getFirst();
        return 1 + limit.percent().doubleValue() / 100;
    }

    private static boolean beginsToPoll(ChangeCost cost) {
        return cost.change().callsMore()
                && cost.now().total().extra(InclusiveCost.TURNS) > 0
                && cost.measured().in(InclusiveCost.TURNS).before() == 0;
    }

    private static boolean onlyPolledLonger(GrownRow grown) {
        OwnGrowth row = grown.row();
        MetricId waits = MetricId.parse(MetricType.WAITS.key()).orElseThrow();
        return !row.isRequest()
                && row.knows(waits)
                && row.growth(waits) > 0
                // both are multiples of what the base had
                && row.largestGrowth() <= MOST_PER_WAIT_FACTOR * (1 + row.relativeGrowth(waits))
                && grown.changes().reaching(row).stream()
                        .noneMatch(change -> grown.changes().reach().maySleep(change, row))
                && grown.costs().stream()
                        .noneMatch(cost -> cost.change().callsMore()
                                && (cost.isNewToRow() || cost.costsMorePerCall(Metric.INSTRUCTIONS)));
    }

    private static boolean isWaiting(MetricId metric) {
        return metric.type() == MetricType.WAIT_MICROS;
    }
}
