package dev.postage.report.verdict.hot;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.code.changes.EditedMethod;
import dev.postage.report.cost.code.marks.HotPath;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.Allowance;
import dev.postage.report.verdict.Bound;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.account.DoublingRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a hot method cost at both commits, in one row or on the background threads of a module.
 *
 * @param row empty for those threads
 * @param earlier the {@linkplain MethodCost#betweenCommits costs} of the methods and libraries there, by today's keys
 * @param later the same for the hot and the edited methods and the libraries, with their calls
 */
public record HotSample(
        HotPath path, Optional<JudgedTest> row, Map<MethodKey, Counts> earlier, Map<MethodKey, MethodCost> later) {

    /** A scenario's default limits, on all that is measured for a method. */
    static final List<Limit> LIMITS =
            Limit.defaultsFor(List.of(Metric.INSTRUCTIONS, Metric.BLOCKS, Metric.BYTES, DoublingRule.SHARED_LOCKS));

    public MethodCost before() {
        return before(path.method());
    }

    public MethodCost after() {
        return after(path.method());
    }

    MethodCost before(MethodKey method) {
        return new MethodCost(earlier.getOrDefault(method, Counts.ZERO), Map.of());
    }

    MethodCost after(MethodKey method) {
        MethodCost cost = later.getOrDefault(method, MethodCost.NONE);
        return new MethodCost(cost.betweenCommits(), cost.sites());
    }

    /** Whether both sides called it. Nothing else can be asked of a sample otherwise. */
    public boolean isCompared() {
        return before().calls() > 0 && after().calls() > 0;
    }

    /** Whether an edited method ran here at either commit, unless the counts show that it ran outside the hot one. */
    public boolean entered(MethodKey method) {
        return (before(method).calls() > 0 || after(method).calls() > 0) && !changedOnlyOutside(method);
    }

    /**
     * There is no call tree, but a callee cannot change its cost inside a method whose own stays exactly the same. The
     * exception is work that has only moved, from its caller or from another edited method.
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

    /** Whether it was {@link #entered}, and its changed lines may have run. Only calls are counted by line. */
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
        return Stream.of(Metric.INSTRUCTIONS, Metric.BLOCKS, Metric.BYTES)
                .allMatch(metric -> growth(method, metric) == 0);
    }

    /** Whether chance can decide which calls it gets, and what they find. */
    boolean dependsOnTiming() {
        return row.map(test -> test.cost().dependsOnTiming()).orElse(true);
    }

    /** How many of its calls end in an exception at both commits, or are made by a test that does. */
    long throwingCalls() {
        long calls = after().calls();
        long earlier = before().total().extra(InclusiveCost.THROWN) * calls / before().calls();
        long inTest = row.map(JudgedTest::cost)
                .filter(test -> !test.isFailing())
                .map(test -> calls * test.thrown() / test.allRuns().runs())
                .orElse(0L);
        return Math.min(
                calls, Math.max(inTest, Math.min(earlier, after().total().extra(InclusiveCost.THROWN))));
    }

    /** Checks the mean of a call. */
    LimitCheck check(Limit limit) {
        MetricId metric = limit.measure().id();
        Amount old = new Amount(metric.of(before().total()), before().calls());
        Amount now = new Amount(metric.of(after().total()), after().calls());
        Allowance allowed = Allowance.of((Bound.Growth) limit.bound(), old);
        // an old lock may merely have been found shared, because other tests ran first
        boolean held = metric instanceof Metric
                ? allowed.permits(now)
                : !DoublingRule.NEW_LOCK.appliesTo(new DoublingRule.Locking(before(), after()));
        return new LimitCheck(
                limit,
                now,
                Optional.of(old),
                Optional.of(allowed),
                held ? LimitCheck.Outcome.HELD : LimitCheck.Outcome.BROKEN);
    }

    /** What all calls of a method have added, beyond what so many calls cost before. */
    double growth(MethodKey method, MetricId metric) {
        MethodCost old = before(method);
        MethodCost now = after(method);
        double factor = old.calls() == 0 ? 1 : (double) now.calls() / old.calls();
        return metric.of(now.total()) - factor * metric.of(old.total());
    }

    double growth(MetricId metric) {
        return growth(path.method(), metric);
    }
}
