package dev.postage.report.verdict.cause;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodDiff;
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
import java.util.function.UnaryOperator;

/**
 * Compares what each method costs in a whole suite with a saved baseline, which has no room for its cost in each row.
 * Not thread-safe.
 *
 * <p>If a changed method's total has grown by 6,000 instructions, it accounts for up to 6,000 in each row that ran it,
 * but never for more than it cost there.
 */
final class MethodTotals {
    private final SavedSuite baseline;
    private final SuiteCost suite;
    private final List<OwnGrowth> rows;
    /** Without them, a saving in another row is the only sign of moved work, and the suite cannot pass. */
    private final boolean knowsTotals;

    private final Map<MethodKey, Counts> totals = new HashMap<>();
    private final Map<MethodKey, Counts> withEdited = new HashMap<>();

    /** @param rows the rows that do the same work as in the baseline */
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
            MethodDiff whole = new MethodDiff(MethodCost.NONE, now);
            return new ChangeCost(change, whole, whole, cost, change.callsMore());
        }
        Counts least = cost.retaining(MethodCost.OPERATIONS).minus(row.totalBefore());
        UnaryOperator<Counts> withinRow =
                growth -> growth.combine(cost, Math::min).combine(least, Math::max);
        Optional<Counts> moved = moved(change, key);
        Counts likely = withinRow.apply(moved.orElse(Counts.ZERO));
        Counts most = withinRow.apply(moved.map(each -> each.map(Math::abs)).orElse(cost));
        return new ChangeCost(
                change, ChangeCost.grownBy(now, likely, now.calls()), inSuite(key), most, change.callsMore());
    }

    /** How far its total has moved, beyond what the number of its calls explains; empty if the baseline lacks it. */
    private Optional<Counts> moved(CodeChange change, MethodKey key) {
        if (change.kind() == CodeChange.Kind.LIBRARY) {
            return Optional.of(now(change.key()).minus(baseline.code().costOf(change.key())));
        }
        double factor = inSuite(key).callFactor();
        return saved(key).map(before -> now(key).minus(before.map(total -> Math.round(factor * total))));
    }

    /** The rows that do the same work as in the baseline. */
    List<OwnGrowth> rows() {
        return rows;
    }

    /**
     * Whether a row has only taken over work that another one did in the baseline, such as filling a cache.
     *
     * @param callsMore whether a changed method with a new call accounts for its growth
     */
    boolean isMovedWork(OwnGrowth row, LimitCheck check, boolean callsMore) {
        MetricId metric = check.metric();
        DoublePredicate accounts = part -> Shares.accountsFor(part, row.totalGrowth(check));
        Map<MethodKey, Counts> large = SuiteCost.methodTotals(List.of(row.cost()));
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

    /** Whether a row has taken over one-time work from a row that now runs later, or not at all. */
    private boolean comesFirst(OwnGrowth row) {
        long added = row.oneTimeGrowth();
        return added > 0
                && (!baseline.absentFrom(suite).isEmpty()
                        || rows.stream()
                                .anyMatch(
                                        other -> Shares.accountsFor((double) -other.oneTimeGrowth(), (double) added)));
    }

    private boolean hasSameCalls(MethodKey method) {
        return inSuite(method).in(MethodCost.ENTRIES).added() == 0;
    }

    private double growth(MethodKey method, MetricId metric) {
        return (double) inSuite(method).in(metric::of).added();
    }

    private MethodDiff inSuite(MethodKey method) {
        return new MethodDiff(new MethodCost(saved(method).orElse(Counts.ZERO)), new MethodCost(now(method)));
    }

    /** Unlike the other totals, this one includes the tests that were edited. */
    MethodDiff inSavedTests(MethodKey method) {
        if (withEdited.isEmpty()) {
            withEdited.putAll(totalsOf(suite.tests().stream()
                    .filter(test -> baseline.find(test, Phase.COLD).isPresent())
                    .toList()));
        }
        return new MethodDiff(
                new MethodCost(saved(method).orElse(Counts.ZERO)),
                new MethodCost(withEdited.getOrDefault(method, Counts.ZERO)));
    }

    private Optional<Counts> saved(MethodKey method) {
        return baseline.code().totalOf(method);
    }

    /**
     * The current total of a method or library. Most runs have no growth to explain, so the totals are only added up on
     * demand.
     */
    private Counts now(MethodKey code) {
        if (totals.isEmpty()) {
            totals.putAll(totalsOf(rows.stream().map(OwnGrowth::cost).toList()));
        }
        return totals.getOrDefault(code, Counts.ZERO);
    }

    private static Map<MethodKey, Counts> totalsOf(List<TestCost> tests) {
        Map<MethodKey, Counts> sums = new HashMap<>(SuiteCost.methodCosts(tests));
        sums.putAll(SuiteCost.methodTotals(tests));
        return sums;
    }
}
