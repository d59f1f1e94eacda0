package dev.postage.report.verdict.hot;

import dev.postage.report.baseline.DefaultLimit;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.Severity;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.List;
import java.util.Optional;

/** Decides which growth of a hot method fails. */
public final class HotRules {
    /** A message may cost this many times the mean of all calls, of which most can be idle ticks. */
    private static final int COSTLIEST_CALL = 10;

    /** Growth is no chance if it is this many times the difference between two runs of one commit. */
    private static final int SPREADS = 2;

    /** A thread that has to wait for a lock or a queue allocates a node. */
    private static final int STRAY_OBJECTS = 2;

    static final Rule<Growth> FEW_STRAYS = new Rule<>(
            "stray objects",
            "Where timing matters, all its calls in a test may together allocate " + STRAY_OBJECTS + " more objects.",
            it -> it.sample.dependsOnTiming()
                    && it.metric() == Metric.BLOCKS
                    && it.sample.growth(Metric.BLOCKS) <= STRAY_OBJECTS);

    static final Rule<Growth> HOT_METHOD = new Rule<>(
            "hot method",
            "A call of a hot method fails in any test if a change makes it break a scenario's default limit on"
                    + " instructions, objects, bytes or shared locks.",
            it -> it.cause.isPresent());

    static final Rule<Growth> FIRST_USE = new Rule<>(
            "first use",
            "A line that fills a field may add fewer than one object in " + NoiseThresholds.RARE_EVENT_DIVISOR
                    + " calls.",
            it -> it.metric() == Metric.BLOCKS
                    && it.cause.filter(HotCause::assignsField).isPresent()
                    && NoiseThresholds.RARE_EVENT_DIVISOR * it.sample.growth(Metric.BLOCKS)
                            < it.sample.after().calls());

    static final Rule<Growth> OTHER_MIX = new Rule<>(
            "other mix",
            "If the number of its calls differs, their total must break the limit too, after each further call is"
                    + " allowed the earlier mean, or on other threads " + COSTLIEST_CALL + " times that.",
            HotRules::isExplainedByMix);

    static final Rule<Growth> HOT_THREAD = new Rule<>(
            "hot thread",
            "Where timing matters, its growth only fails if the changed lines account for it, if it uses a changed library, or"
                    + " if it breaks the wide limit of a test.",
            it -> it.sample.dependsOnTiming()
                    && it.cause
                            .filter(cause -> cause.measured() || cause.change().kind() == CodeChange.Kind.LIBRARY)
                            .isEmpty()
                    && !breaksWideLimit(it));

    static final Rule<Runs> NOT_REPEATED = new Rule<>(
            "not repeated",
            "Its growth must show again in a second run of both commits, and be " + SPREADS
                    + " times as large as the difference between two runs of either.",
            HotRules::mayBeChance);

    /** In the order in which they are applied. */
    public static final List<Rule<?>> ALL =
            List.of(HOT_METHOD, FEW_STRAYS, FIRST_USE, OTHER_MIX, HOT_THREAD, NOT_REPEATED);

    /** A broken limit of a sample. */
    record Growth(HotSample sample, LimitCheck check, Optional<HotCause> cause) {
        MetricId metric() {
            return check.limit().measure().id();
        }
    }

    /** One limit in two runs of both commits. It was broken in the first. */
    record Runs(LimitCheck first, LimitCheck second) {}

    private HotRules() {}

    private static boolean isExplainedByMix(Growth growth) {
        MethodCost before = growth.sample.before();
        MethodCost after = growth.sample.after();
        long calls = before.calls();
        long factor = growth.sample.dependsOnTiming() ? Math.min(COSTLIEST_CALL, calls) : 1;
        double further = (double) Math.max(0, after.calls() - calls)
                * factor
                * growth.metric().of(before.total())
                / calls;
        Amount remainder = new Amount(growth.metric().of(after.total()) - Math.round(further), calls);
        return after.calls() != calls && growth.check.allowed().orElseThrow().permits(remainder);
    }

    private static boolean breaksWideLimit(Growth growth) {
        return Limit.of(DefaultLimit.of(LimitProfile.SUITE, List.of(growth.metric()))).stream()
                .anyMatch(limit -> growth.sample.check(limit).outcome() == LimitCheck.Outcome.BROKEN);
    }

    private static boolean mayBeChance(Runs runs) {
        double spread = Math.max(
                distance(runs.first.actual(), runs.second.actual()),
                distance(runs.first.before().orElseThrow(), runs.second.before().orElseThrow()));
        return runs.second.outcome() == LimitCheck.Outcome.HELD
                || Severity.added(runs.first).min(Severity.added(runs.second)).doubleValue() < SPREADS * spread;
    }

    private static double distance(Amount one, Amount other) {
        return Math.abs(OwnGrowth.value(one) - OwnGrowth.value(other));
    }
}
