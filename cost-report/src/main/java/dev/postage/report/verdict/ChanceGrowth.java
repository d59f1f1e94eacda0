package dev.postage.report.verdict;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.BackgroundCost;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Owners;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Map;

/**
 * Keeps counts that vary from failing by chance. Each side has only a few JVMs, so even for the same code one side's range often reaches beyond the
 * other's, and nobody can remove the variation from a library or a race between threads. Only default limits are waived.
 */
final class ChanceGrowth {

    /** If any JVM exceeds the limit by more than this fraction of the cost, the variation itself needs a look. */
    private static final int MOST_EXCESS_DIVISOR = 10;

    /** A benchmark whose count varies by more than this fraction of the cost is erratic. It equals the default limit on instructions. */
    private static final int ERRATIC_DIVISOR = 20;

    /** A judgement: a benchmark that spins has exceeded its highest count by 34 spreads, but so much room would hide regressions. */
    private static final int ERRATIC_SPREADS = 10;

    private ChanceGrowth() {}

    /**
     * Waives a benchmark's default limit on a count that was erratic in the baseline, unless the growth is far beyond that variation.
     * Only the JDK's work in blocking may have grown.
     */
    static LimitCheck waivedIfErratic(LimitCheck check, Recorded before, Cost cost) {
        MetricId limited = check.metric();
        // the estimate follows the instructions, and the other built-in metrics allow for their own spread
        Measure measure = Measure.steady(limited.type().isTime() ? Metric.INSTRUCTIONS : limited);
        long width = before.spread().width(measure.id());
        boolean erratic = onlyBlocksMore(before, cost)
                && !measure.id().type().isBuiltIn()
                && width > before.figures().amount(measure).difference() / ERRATIC_DIVISOR
                && cost.lowest(measure).difference() <= before.highest(measure).difference() + ERRATIC_SPREADS * width;
        return erratic && check.hasDefaultLimit() && (check.fails() || check.undecided())
                ? Waiver.ERRATIC.applyTo(check, limited.displayName())
                : check;
    }

    /** Whether a benchmark parks, and its code outside the JDK does no more than before. Timing decides how often an answer is late. */
    private static boolean onlyBlocksMore(Recorded before, Cost cost) {
        return before.fingerprint().isBenchmark()
                && Items.of(cost.runs().steady().total(), MetricType.NATIVE_CALLS.key())
                        .containsKey("jdk.internal.misc.Unsafe#park")
                && outsideJdk(cost.methods()) <= outsideJdk(before.methods());
    }

    private static long outsideJdk(Map<MethodKey, Counts> methods) {
        return Owners.standard().split(methods).entrySet().stream()
                .filter(owner -> !owner.getKey().equals(Owners.JDK))
                .mapToLong(owner -> owner.getValue().instructions())
                .sum();
    }

    /** Like {@link #waived}, if tasks are followed to other threads, or the baseline has recorded work there. */
    static Judged waivedIfRacing(Judged judged) {
        boolean followsTasks = judged.cost().runs().metadata().observations().followedTasks();
        boolean races = judged.comparable()
                .filter(before -> followsTasks
                        || BackgroundCost.METRIC.of(before.figures().steady()) > 0)
                .isPresent();
        boolean obscured = judged.build().isPresent()
                && judged.checks().stream()
                        .anyMatch(check -> check.outcome() == LimitCheck.Outcome.UNCHECKED && !check.undecided());
        return races && !obscured ? waived(judged) : judged;
    }

    /** A pass if noise explains every limit that is broken or undecided; otherwise the same result. */
    static Judged waived(Judged judged) {
        List<LimitCheck> open = judged.checks().stream()
                .filter(check -> check.fails() || check.undecided())
                .toList();
        boolean explained = !open.isEmpty()
                && judged.verdict().obstacles().isEmpty()
                && judged.comparable()
                        .filter(before -> open.stream().allMatch(check -> isChance(check, before, judged.cost())))
                        .isPresent();
        if (!explained) {
            return judged;
        }
        List<LimitCheck> checks = judged.checks().stream()
                .map(check -> open.contains(check)
                        ? Waiver.CHANCE.applyTo(check, check.limit().measure().displayName())
                        : check)
                .toList();
        return judged.with(checks, new Verdict.Pass());
    }

    private static boolean isChance(LimitCheck check, Recorded before, Cost cost) {
        Measure measure = check.limit().measure();
        long width = Math.max(before.spread().width(measure.id()), cost.spread().width(measure.id()));
        long excess = before.highest(measure).difference() / MOST_EXCESS_DIVISOR;
        // the other default limits allow for the spread already
        boolean strict = check.hasDefaultLimit()
                && !measure.isOfSomeMessages()
                && check.limit().bound() instanceof Bound.Growth
                && !DefaultLimits.isLenient(check.limit())
                && cost.scenario().expectation() == Expectation.OPEN
                && cost.serviceRow().isEmpty();
        return strict
                && check.actual().difference() > 0
                && check.allowed()
                        .filter(allowed -> allowed.wider(width).permits(cost.lowest(measure)))
                        .filter(allowed -> allowed.wider(excess).permits(cost.highest(measure)))
                        .isPresent();
    }
}
