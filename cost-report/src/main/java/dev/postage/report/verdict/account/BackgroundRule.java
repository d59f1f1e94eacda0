package dev.postage.report.verdict.account;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.cause.CostPerCall;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides which changed methods have grown by enough to fail on threads that work for no test or request. */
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
            it -> Math.min(it.before().calls(), it.after().calls()) >= MIN_CALLS && (it.strict() || isCostly(it)));

    /** A method that has doubled in a metric. */
    public record Doubled(MethodCost before, MethodCost after, MetricId metric, boolean strict) {}

    private BackgroundRule() {}

    /**
     * The methods that fail if their growth repeats.
     *
     * @param strict whether any doubling does
     */
    public static Set<MethodKey> suspects(MethodWorkload work, boolean strict) {
        DoublingRule rule = new DoublingRule(work);
        return work.after().keySet().stream()
                .filter(method -> rule.doubled(method).stream()
                        .map(metric -> new Doubled(work.before(method), work.after(method), metric, strict))
                        .anyMatch(RULE::appliesTo))
                .collect(Collectors.toSet());
    }

    private static boolean isCostly(Doubled growth) {
        return growth.metric() instanceof Metric
                ? isLarge(growth.before(), growth.after())
                : !growth.metric().equals(DoublingRule.SHARED_LOCKS);
    }

    private static boolean isLarge(MethodCost before, MethodCost after) {
        long added = perCall(after) - perCall(before);
        long floor = before.total().extra(InclusiveCost.TURNS) > 0 ? MIN_ADDED_IN_LOOP : MIN_ADDED_IN_ALL;
        return added >= perCall(before)
                && (added >= MIN_ADDED || added * Math.min(before.calls(), after.calls()) >= floor);
    }

    private static long perCall(MethodCost cost) {
        long judged = cost.total().instructions() - cost.total().extra(InclusiveCost.INCIDENTAL);
        return new CostPerCall((double) judged, (double) cost.calls()).mean();
    }
}
