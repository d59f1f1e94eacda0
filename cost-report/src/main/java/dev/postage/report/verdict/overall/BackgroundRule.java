package dev.postage.report.verdict.overall;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.methods.MethodDiff;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.methods.MetricDiff;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.Rule;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which changed methods have grown by enough to fail on threads that work for no test or request.
 *
 * <p>Both the total and the cost per call must double. If a method waits or polls in a loop, each turn counts as a
 * call, so more turns are not growth. Its log lines do not count towards the amount per call.
 */
public final class BackgroundRule {
    /** A method with fewer calls may be starting a server, and its mean says little. */
    static final int MIN_CALLS = 3;

    /** The instructions that a call must add. */
    private static final long MIN_ADDED = 1_000;

    /** Or else, what all calls must add together. Idle turns make the mean of a loop small. */
    private static final long MIN_ADDED_IN_LOOP = 100_000;

    private static final long MIN_ADDED_IN_ALL = 1_000_000;

    public static final Rule<Doubled> RULE = new Rule<>(
            "background method",
            "A doubled method on background threads fails if that repeats over at least " + MIN_CALLS
                    + " calls, and adds a query, " + MIN_ADDED + " instructions for each call, or " + MIN_ADDED_IN_ALL
                    + " in all (" + MIN_ADDED_IN_LOOP + " in a polling loop).",
            it -> it.diff().in(Counts::instructions).commonCalls() >= MIN_CALLS && (it.strict() || isCostly(it)));

    /** A method that has doubled in a metric. */
    public record Doubled(MethodDiff diff, MetricId metric, boolean strict) {}

    private BackgroundRule() {}

    /**
     * The methods that fail if their growth repeats.
     *
     * @param strict whether any doubling does
     */
    public static Set<MethodKey> suspects(MethodWorkload work, boolean strict) {
        DoublingRule rule = new DoublingRule(work);
        return work.comparedAfter().keySet().stream()
                .filter(method -> rule.doubled(method).stream()
                        .map(metric -> new Doubled(work.diff(method), metric, strict))
                        .anyMatch(RULE::appliesTo))
                .collect(Collectors.toSet());
    }

    private static boolean isCostly(Doubled growth) {
        return growth.metric() instanceof Metric
                ? isLarge(growth.diff())
                : !growth.metric().equals(DoublingRule.SHARED_LOCKS);
    }

    private static boolean isLarge(MethodDiff diff) {
        MetricDiff work = diff.in(total -> total.instructions() - total.extra(InclusiveCost.INCIDENTAL))
                .roundedDown();
        double added = work.addedPerCall();
        long floor = diff.in(InclusiveCost.TURNS).before() > 0 ? MIN_ADDED_IN_LOOP : MIN_ADDED_IN_ALL;
        return added >= work.meanBefore() && (added >= MIN_ADDED || added * work.commonCalls() >= floor);
    }
}
