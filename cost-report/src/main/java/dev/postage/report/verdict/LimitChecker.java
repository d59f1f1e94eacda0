package dev.postage.report.verdict;

import static dev.postage.report.runs.NoiseThresholds.JITTER_PERCENT;
import static dev.postage.report.runs.NoiseThresholds.RARE_EVENT_DIVISOR;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.verdict.LimitCheck.Outcome;
import java.util.Optional;

/**
 * Checks one limit against a cost. If the JVMs measured different values, the limit holds if the highest is within it,
 * is broken if the lowest exceeds it, and is otherwise undecided.
 *
 * <p>A limit on growth starts from the baseline's highest value. If both spreads are narrow, it is never undecided: it
 * is broken if the lowest value exceeds it by more than the wider spread, and holds otherwise.
 */
final class LimitChecker {
    private static final Measure BLOCKS = new Measure(Phase.STEADY, Metric.BLOCKS);

    private LimitChecker() {}

    /** @param platform its share in the cost, if the baseline comes from another */
    static LimitCheck check(
            Limit limit, Cost cost, Optional<Recorded> comparable, Optional<ScenarioOnPlatform.Share> platform) {
        if (limit.complexity().isPresent()) {
            return ComplexityLimits.check(limit, cost, comparable);
        }
        if (limit.measure().isOfSomeMessages()) {
            return MessageLimits.check(limit, cost, comparable);
        }
        Measure measure = limit.measure();
        Amount actual = cost.figures().amount(measure);
        Optional<Amount> before = comparable.map(recorded -> recorded.figures().amount(measure));
        return switch (limit.bound()) {
            case Bound.AtMost atMost -> {
                Allowance allowed = Allowance.of(atMost);
                yield new LimitCheck(limit, actual, before, Optional.of(allowed), outcome(allowed, cost, measure));
            }
            case Bound.Growth _ ->
                comparable.isEmpty()
                        ? LimitCheck.unchecked(limit, actual, before)
                        : checkGrowth(limit, cost, comparable.get(), platform);
        };
    }

    private static LimitCheck checkGrowth(
            Limit limit, Cost cost, Recorded baseline, Optional<ScenarioOnPlatform.Share> platform) {
        Measure measure = limit.measure();
        Amount actual = cost.figures().amount(measure);
        Optional<Amount> before = Optional.of(baseline.figures().amount(measure));
        Allowance allowed = limit.allowance(baseline.highest(measure)).wider(releaseDrift(measure, baseline, cost));
        Outcome outcome;
        if (DefaultLimits.isLenient(limit)) {
            Recorded now = Recorded.of(cost);
            allowed = DefaultLimits.allowance(limit, baseline, now);
            outcome = allowed.permits(now.lowest(measure)) ? Outcome.HELD : Outcome.BROKEN;
        } else if ((cost.scenario().expectation() == Expectation.VARIES
                        || cost.serviceRow().isPresent())
                && limit.origin() instanceof Origin.BuiltIn) {
            // the counts are known to vary, so only growth beyond their spread fails, and nothing is undecided
            Recorded now = Recorded.of(cost);
            allowed = allowed.wider(
                    Math.max(now.spread().width(measure.id()), baseline.spread().width(measure.id())));
            outcome = allowed.permits(now.lowest(measure)) ? Outcome.HELD : Outcome.BROKEN;
        } else {
            outcome = growthOutcome(allowed, cost, baseline, limit);
        }
        boolean conclusive = platform.isEmpty()
                || outcome == Outcome.UNCHECKED
                || (outcome == Outcome.HELD && DefaultLimits.isLenient(limit))
                || (measure.phase() == Phase.STEADY && isBeyondDoubt(outcome, allowed, cost, measure, platform.get()));
        LimitCheck check = conclusive
                ? new LimitCheck(limit, actual, before, Optional.of(allowed), outcome)
                : LimitCheck.unchecked(limit, actual, before);
        LimitCheck excused = ChanceGrowth.waivedIfErratic(TimerWork.excused(check, baseline, cost), baseline, cost);
        return DefaultLimits.waivedIfFaster(excused, baseline, cost);
    }

    /** How much of a whole run's growth may be due to another release of Postage. The steady cost is not affected. */
    private static long releaseDrift(Measure measure, Recorded baseline, Cost cost) {
        boolean drifts = measure.phase() != Phase.STEADY
                && baseline.isFromOtherRelease(cost.runs().fingerprint());
        return drifts ? measure.id().of(baseline.figures().cold()) * JITTER_PERCENT / 100 : 0;
    }

    /** Whether the outcome is the same for any share that the platform can have. */
    private static boolean isBeyondDoubt(
            Outcome outcome, Allowance allowed, Cost cost, Measure measure, ScenarioOnPlatform.Share platform) {
        MetricId metric = measure.id();
        if (metric.of(outcome == Outcome.HELD ? platform.less() : platform.more()) == 0) {
            return true;
        }
        return outcome == Outcome.HELD
                ? allowed.permits(plus(cost.highest(measure), metric.of(platform.less())))
                : !allowed.permits(plus(cost.lowest(measure), -metric.of(platform.more())));
    }

    private static Amount plus(Amount amount, long offset) {
        return new Amount(amount.difference() + offset, amount.messages());
    }

    private static Outcome outcome(Allowance allowed, Cost cost, Measure measure) {
        if (allowed.permits(cost.highest(measure))) {
            // a negative cost can only be noise, so it does not show that the limit holds
            boolean unknown = cost.scenario().expectation() == Expectation.OPEN
                    && !measure.id().type().isRetained()
                    && cost.figures().amount(measure).difference() < 0;
            return unknown ? Outcome.UNCHECKED : Outcome.HELD;
        }
        return allowed.permits(cost.lowest(measure)) ? Outcome.UNCHECKED : Outcome.BROKEN;
    }

    private static Outcome growthOutcome(Allowance allowed, Cost cost, Recorded before, Limit limit) {
        Measure measure = limit.measure();
        Outcome strict = outcome(allowed, cost, measure);
        long width = Math.max(
                cost.highest(measure).difference() - cost.lowest(measure).difference(),
                before.highest(measure).difference() - before.lowest(measure).difference());
        long narrow = Math.abs(before.highest(measure).difference()) * JITTER_PERCENT / 100;
        if (measure.equals(BLOCKS)) {
            narrow = Math.max(narrow, cost.figures().messages() / RARE_EVENT_DIVISOR);
        }
        boolean requiresImprovement = ((Bound.Growth) limit.bound()).percent().signum() < 0;
        if (strict == Outcome.HELD || width == 0 || requiresImprovement || width > narrow) {
            return strict;
        }
        return allowed.wider(width).permits(cost.lowest(measure)) ? Outcome.HELD : Outcome.BROKEN;
    }
}
