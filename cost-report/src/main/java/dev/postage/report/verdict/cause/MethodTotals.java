package dev.postage.report.verdict.cause;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoublePredicate;

/**
 * Compares what each method costs in a whole suite with a saved baseline, which has no room for its cost in each row.
 * Not thread-safe.
 */
final class MethodTotals {
    private final SavedSuite baseline;
    private final SuiteCost suite;
    private final List<OwnGrowth> rows;
    /** Without them, a saving in another row is the only sign of moved work, and the suite cannot pass. */
    private final boolean knowsTotals;

    private final Map<MethodKey, Counts> totals = new HashMap<>();

    /** @param rows those that do the same work as in the baseline */
    MethodTotals(SavedSuite baseline, SuiteCost suite, List<OwnGrowth> rows) {
        this.baseline = baseline;
        this.suite = suite;
        this.rows = rows;
        this.knowsTotals = baseline.code().hasTotals();
    }

    /**
     * The growth of a change in one row. A total that has fallen proves nothing, because the saving may be another
     * row's.
     * Only one that has not moved clears the change.
     */
    ChangeCost estimate(CodeChange change, MethodKey key, MethodCost now, OwnGrowth row) {
        Counts cost = now.total();
        if (change.kind() == CodeChange.Kind.ADDED && saved(key).isEmpty()) {
            return new ChangeCost(
                    change, now, cost, cost, 0, Counts.ZERO, Double.POSITIVE_INFINITY, change.callsMore());
        }
        Counts least = cost.retaining(MethodCost.OPERATIONS).minus(row.totalBefore());
        Optional<Counts> moved = change.kind() == CodeChange.Kind.LIBRARY
                ? Optional.of(now(change.key()).minus(baseline.code().costOf(change.key())))
                : saved(key).map(before -> now(key).minus(atCalls(before, now(key))));
        return new ChangeCost(
                change,
                now,
                moved.orElse(Counts.ZERO).combine(cost, Math::min).combine(least, Math::max),
                moved.map(each -> each.map(Math::abs))
                        .orElse(cost)
                        .combine(cost, Math::min)
                        .combine(least, Math::max),
                cost.extra(MethodCost.ENTRIES),
                saved(key).orElse(Counts.ZERO),
                callFactor(saved(key).orElse(Counts.ZERO), now(key)),
                change.callsMore());
    }

    private static Counts atCalls(Counts before, Counts now) {
        return before.map(total -> Math.round(callFactor(before, now) * total));
    }

    static double callFactor(Counts before, Counts now) {
        long calls = before.extra(MethodCost.ENTRIES);
        return calls == 0 ? Double.POSITIVE_INFINITY : (double) now.extra(MethodCost.ENTRIES) / calls;
    }

    /**
     * Whether a row has only taken over work that another one did in the baseline, such as filling a cache.
     *
     * @param callsMore whether a changed method with a new call accounts for its growth
     */
    boolean isMovedWork(OwnGrowth row, LimitCheck check, boolean callsMore) {
        MetricId metric = check.limit().measure().id();
        DoublePredicate accounts = part -> Shares.accountsFor(part, row.totalGrowth(check));
        Map<MethodKey, Counts> large = SuiteCost.methodTotals(List.of(row.test().cost()));
        large.values().removeIf(cost -> !accounts.test((double) metric.of(cost)));
        if (!(metric instanceof Metric)
                || (knowsTotals && large.keySet().stream().anyMatch(key -> accounts.test(growth(key, metric))))) {
            return false;
        }
        // what is left are the methods that must have grown in this row
        large.values().removeIf(cost -> !accounts.test((double) (metric.of(cost) - metric.of(row.totalBefore()))));
        boolean sameTotals = !large.isEmpty()
                && (!knowsTotals
                        || large.keySet().stream()
                                .allMatch(key -> hasSameCalls(key) && !accounts.test(-growth(key, metric))))
                && rows.stream()
                        .anyMatch(other -> other.knows(metric) && accounts.test(-other.growth(metric) * other.runs()));
        return sameTotals || (!callsMore && comesFirst(row));
    }

    /** Whether it has taken over one-time work from a row that now runs later, or not at all. */
    private boolean comesFirst(OwnGrowth row) {
        long added = row.oneTimeGrowth();
        return added > 0
                && (!baseline.absentFrom(suite).isEmpty()
                        || rows.stream()
                                .anyMatch(
                                        other -> Shares.accountsFor((double) -other.oneTimeGrowth(), (double) added)));
    }

    private boolean hasSameCalls(MethodKey method) {
        return saved(method).orElse(Counts.ZERO).extra(MethodCost.ENTRIES)
                == now(method).extra(MethodCost.ENTRIES);
    }

    private double growth(MethodKey method, MetricId metric) {
        return (double) metric.of(now(method).minus(saved(method).orElse(Counts.ZERO)));
    }

    private Optional<Counts> saved(MethodKey method) {
        return baseline.code().totalOf(method);
    }

    /** Most runs have no growth to explain, so the totals are only added up on demand. */
    private Counts now(MethodKey code) {
        if (totals.isEmpty()) {
            List<TestCost> costs = rows.stream().map(row -> row.test().cost()).toList();
            totals.putAll(SuiteCost.methodCosts(costs));
            totals.putAll(SuiteCost.methodTotals(costs));
        }
        return totals.getOrDefault(code, Counts.ZERO);
    }
}
