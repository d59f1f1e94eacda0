package dev.postage.report.verdict;

import dev.postage.report.baseline.DefaultLimit;
import dev.postage.report.baseline.PooledLocks;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.verdict.noise.LockLimits;
import dev.postage.report.verdict.noise.SocketLimits;
import dev.postage.report.verdict.noise.WaitLimits;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the default limits on allocated bytes and on built-in metrics. Nobody asked for them, so they must never fail a build by
 * chance: such a limit is broken if even the lowest value is beyond both the limit and the spread, and holds otherwise.
 */
final class DefaultLimits {

    private DefaultLimits() {}

    /** The default limits of an entry that apply to a cost. */
    static List<Limit> applicable(Recorded baseline, Cost cost) {
        List<MetricId> shared = cost.figures().metricsSharedWith(baseline.figures());
        Recorded now = Recorded.of(cost);
        List<DefaultLimit> limits = new ArrayList<>();
        for (DefaultLimit limit : baseline.defaultLimits()) {
            MetricId metric = limit.metric();
            if (metric.type().isBuiltIn() && !shared.contains(metric)) {
                if (wasLost(metric, baseline, cost)) {
                    limits.add(limit);
                }
            } else if (WaitLimits.grewRepeatably(metric, baseline, cost)) {
                limits.add(WaitLimits.strict(metric));
            } else if (leaksRarely(limit, baseline, cost)) {
                limits.add(new DefaultLimit(metric, BigDecimal.ZERO, BigDecimal.ZERO));
            } else if (isReliable(metric, baseline, now)) {
                limits.add(limit);
            }
        }
        limits.addAll(LockLimits.withoutSharedLocks(baseline, now));
        return Limit.of(limits);
    }

    /** Whether the change has made a metric uncountable. Its limit then stays, and cannot be checked. */
    private static boolean wasLost(MetricId metric, Recorded baseline, Cost cost) {
        return baseline.figures().metrics().contains(metric)
                && cost.uncountedMetrics().containsKey(metric.label())
                && PlatformChange.between(baseline.fingerprint(), cost.runs().fingerprint())
                        .isEmpty();
    }

    /**
     * Whether exact counts show a new leak below the floor of its limit, which is only there for counts that vary.
     * Another release may not have looked for such a leak.
     */
    private static boolean leaksRarely(DefaultLimit limit, Recorded baseline, Cost cost) {
        MetricId metric = limit.metric();
        Amount lowest = cost.lowest(Measure.steady(metric));
        return metric.type() == MetricType.RETAINED_OBJECTS
                && lowest.difference() > 0
                && Severity.value(lowest).compareTo(limit.floor()) <= 0
                && baseline.highest(Measure.steady(metric)).difference() == 0
                && cost.repeatable()
                && !baseline.spread().affectsExactness()
                && !baseline.isFromOtherRelease(cost.runs().fingerprint());
    }

    private static boolean isReliable(MetricId metric, Recorded before, Recorded now) {
        // one long timeout of an idle thread would otherwise look like a delay of every message
        return (metric.type() != MetricType.WAIT_MICROS || now.waitsRegularly())
                && LockLimits.apply(metric, before, now)
                && SocketLimits.apply(metric, before, now);
    }

    /** Whether this class checks the limit. The defaults on instructions and objects are as strict as a user's limits. */
    static boolean isLenient(Limit limit) {
        MetricType type = limit.metric().type();
        return limit.origin() instanceof Origin.BuiltIn && (type.isBuiltIn() || type == MetricType.BYTES);
    }

    /** Waives the default limit on instructions if the estimate of time clearly fell. */
    static LimitCheck waivedIfFaster(LimitCheck check, Recorded before, Cost cost) {
        MetricId time = MetricId.time();
        boolean waived = !check.holds()
                && check.hasDefaultLimit()
                && check.metric() == Metric.INSTRUCTIONS
                && check.actual().compareTo(before.figures().steady(Metric.INSTRUCTIONS)) > 0
                && cost.figures().metricsSharedWith(before.figures()).contains(time)
                && before.movedTo(Recorded.of(cost), Measure.steady(time)) < 0;
        return waived ? Waiver.FASTER.applyTo(check, String.valueOf(NoiseThresholds.CLEAR_TIME_PERCENT)) : check;
    }

    static Allowance allowance(Limit limit, Recorded before, Recorded now) {
        Measure measure = limit.measure();
        Amount expected = before.highestExpected(measure);
        // memory that was being released is no reason to demand that it still is
        Amount base = new Amount(Math.max(0, expected.difference()), expected.messages());
        Allowance byLimit = limit.allowance(base);
        if (measure.id().type().isBackground()) {
            // the earlier spread is in the base, and that of a thread which now spins would excuse any growth
            return byLimit;
        }
        long spread = Math.max(before.spread().width(measure.id()), now.spread().width(measure.id()));
        return new Allowance(byLimit.total().max(BigDecimal.valueOf(base.difference() + spread)), base.messages())
                .wider(measure.id().type() == MetricType.RETAINED_BYTES ? arraysOfOtherThreads(now) : 0)
                .wider(PooledLocks.growth(before, now, measure.id()));
    }

    /**
     * The retained bytes of a few arrays that are larger than everything the counted threads allocated. Another thread's buffer pool
     * has then added a chunk, which depends on timing and can happen in all JVMs of one measurement and in none of the next.
     */
    private static long arraysOfOtherThreads(Recorded entry) {
        Counts steady = entry.figures().steady();
        Set<String> numerous =
                Items.of(steady, MetricType.RETAINED_OBJECTS.key()).keySet();
        return Items.of(steady, MetricType.RETAINED_BYTES.key()).entrySet().stream()
                .filter(type -> type.getKey().endsWith("[]") && !numerous.contains(type.getKey()))
                .mapToLong(Map.Entry::getValue)
                .filter(bytes -> bytes > steady.bytes())
                .sum();
    }
}
