package dev.postage.report.verdict.hot;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.report.baseline.DefaultLimit;
import dev.postage.report.code.changes.EditedMethod;
import dev.postage.report.code.directives.HotPath;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodDiff;
import dev.postage.report.cost.methods.MetricDiff;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.overall.DoublingRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a hot method cost at both commits, in one row or on the background threads of a module. It can
 * only be judged if both commits called it.
 *
 * @param row empty for those threads
 * @param earlier the {@linkplain MethodCost#betweenCommits costs} of the methods and libraries there, by today's keys
 * @param later the same for the hot and the edited methods and the libraries, with their calls
 */
public record HotSample(
        HotPath path, Optional<JudgedTest> row, Map<MethodKey, Counts> earlier, Map<MethodKey, MethodCost> later) {

    /** A scenario's strict limits, on all that is measured for a method. */
    static final List<Limit> LIMITS = Limit.of(DefaultLimit.of(
            LimitProfile.PROGRAM_STRICT,
            List.of(Metric.INSTRUCTIONS, Metric.BLOCKS, Metric.BYTES, DoublingRule.SHARED_LOCKS)));

    public MethodCost before() {
        return before(path.method());
    }

    public MethodCost after() {
        return after(path.method());
    }

    MethodCost before(MethodKey method) {
        return new MethodCost(earlier.getOrDefault(method, Counts.ZERO));
    }

    MethodCost after(MethodKey method) {
        MethodCost cost = later.getOrDefault(method, MethodCost.NONE);
        return new MethodCost(cost.betweenCommits(), cost.sites());
    }

    /** The cost of the hot method at both commits. */
    public MethodDiff diff() {
        return diff(path.method());
    }

    MethodDiff diff(MethodKey method) {
        return new MethodDiff(before(method), after(method));
    }

    /** Whether an edited method ran here at either commit, unless the counts show that it ran outside the hot one. */
    public boolean entered(MethodKey method) {
        return diff(method).ranOnEitherSide() && !changedOnlyOutside(method);
    }

    /**
     * Whether a callee's cost has changed only outside the hot method. There is no call tree, but a callee cannot
     * change its cost inside a method whose own stays exactly the same. The exception is work that has only moved, from
     * its caller or from another edited method.
     */
    private boolean changedOnlyOutside(MethodKey callee) {
        double growth = growth(callee, Metric.INSTRUCTIONS);
        return costsTheSame(path.method())
                && !costsTheSame(callee)
                && later.keySet().stream()
                        .filter(path.reach()::contains)
                        .noneMatch(other ->
                                after(other).spentIn(callee) > 0 || growth * growth(other, Metric.INSTRUCTIONS) < 0);
    }

    /** Whether a method was {@link #entered}, and its changed lines may have run. Only calls are counted by line. */
    public boolean ranChangeIn(EditedMethod method) {
        MethodCost cost = after(method.key());
        boolean skipped = cost.calls() > 0
                && costsTheSame(method.key())
                && method.callingLine().isPresent()
                && cost.sites().keySet().stream()
                        .noneMatch(site -> method.changedLines().contains(site.line()));
        return entered(method.key()) && !skipped;
    }

    private boolean costsTheSame(MethodKey method) {
        return MetricId.standard().stream().allMatch(metric -> growth(method, metric) == 0);
    }

    /** Whether timing can affect which calls the method gets, and what state they find. */
    boolean dependsOnTiming() {
        return row.map(test -> test.cost().dependsOnTiming()).orElse(true);
    }

    /** How many of its calls end in an exception at both commits, or are made by a test that does. */
    long throwingCalls() {
        MetricDiff thrown = diff().in(InclusiveCost.THROWN);
        long calls = thrown.callsAfter();
        long atBothCommits = Math.min(thrown.before() * calls / thrown.callsBefore(), thrown.after());
        long inTest = 0;
        if (row.isPresent() && !row.get().cost().isFailing()) {
            inTest = calls * row.get().cost().runs().thrown() / row.get().runsNow();
        }
        return Math.min(calls, Math.max(inTest, atBothCommits));
    }

    /** Checks the mean of a call. */
    LimitCheck check(Limit limit) {
        MetricDiff cost = diff().in(limit.metric()::of);
        LimitCheck check =
                limit.check(new Amount(cost.before(), cost.callsBefore()), new Amount(cost.after(), cost.callsAfter()));
        if (limit.metric() instanceof Metric) {
            return check;
        }
        // an old lock may merely have been found shared, because other tests ran first
        return check.withOutcome(DoublingRule.NEW_LOCK.appliesTo(diff()) ? Outcome.BROKEN : Outcome.HELD);
    }

    /** What all calls of a method have added, beyond what the same number of calls cost before. */
    double growth(MethodKey method, MetricId metric) {
        return diff(method).in(metric::of).addedAtSameCalls();
    }

    double growth(MetricId metric) {
        return growth(path.method(), metric);
    }
}
