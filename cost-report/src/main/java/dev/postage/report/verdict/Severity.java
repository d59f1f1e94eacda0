package dev.postage.report.verdict;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.size.Complexity;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Ranks broken limits by what they cost the user. A worse complexity, a leak, more queries, threads and waits come
 * first. Otherwise the work does, unless it has grown too little to explain another metric.
 */
public final class Severity {
    /** Replaces a divisor of zero, so that growth from nothing ranks first. */
    private static final BigDecimal TINY = new BigDecimal("1e-12");

    /** The work explains a metric that grew by up to this many times its own percentage. */
    private static final BigDecimal FOLLOWS = BigDecimal.valueOf(3);

    /** Work that grew by this factor also explains locks, objects, new metrics, and any other up to ten times its factor. */
    private static final BigDecimal MUCH_MORE = new BigDecimal("1.5");

    /** About what an allocation and a short constructor take. */
    private static final BigDecimal INSTRUCTIONS_PER_OBJECT = BigDecimal.valueOf(20);

    private static final List<MetricType> MOST_COSTLY = List.of(
            MetricType.RETAINED_DIRECT,
            MetricType.RETAINED_BYTES,
            MetricType.RETAINED_OBJECTS,
            MetricType.SQL_STATEMENTS,
            MetricType.HTTP_CALLS,
            MetricType.SQL_COMMITS,
            MetricType.SOCKET_CONNECTIONS,
            MetricType.THREADS_STARTED,
            MetricType.SOCKET_ROUND_TRIPS,
            MetricType.SOCKET_WRITES_DELAYED,
            MetricType.SQL_MICROS,
            MetricType.SOCKET_MICROS,
            MetricType.WAIT_MICROS,
            MetricType.WAITS,
            MetricType.FILE_SYNCS,
            // only counted because the user cares about them
            MetricType.CALLS);

    private Severity() {}

    /** The worst first, and instructions second at the latest. Of two limits on one measure, the stricter comes first. */
    public static List<LimitCheck> ranked(List<LimitCheck> broken) {
        Optional<LimitCheck> work = work(broken);
        List<LimitCheck> ranked = new ArrayList<>(broken);
        ranked.sort(Comparator.comparing(Severity::complexity)
                .reversed()
                .thenComparing(check -> check.limit().measure().phase())
                // among leaks, queries and waits, the user knows best which one matters
                .thenComparing(check -> check.hasDefaultLimit()
                        || !MOST_COSTLY.contains(check.metric().type()))
                .thenComparingInt(check -> rank(check.metric()))
                .thenComparing(
                        check -> work.filter(base -> outgrows(check, base)).isEmpty())
                .thenComparing(check -> !work.map(LimitCheck::metric).equals(Optional.of(check.metric())))
                .thenComparing(Severity::followsFromOthers)
                .thenComparing(check -> factorOf(check).negate())
                .thenComparing(check -> check.metric().type())
                .thenComparing(check -> check.metric().label())
                .thenComparing(check -> check.allowed().map(Allowance::total).orElse(BigDecimal.ZERO)));
        amountOf(Metric.INSTRUCTIONS, ranked)
                .map(ranked::indexOf)
                .filter(index -> index > 1)
                .ifPresent(index -> Collections.rotate(ranked.subList(1, index + 1), 1));
        return List.copyOf(ranked);
    }

    /** The place of a metric among leaks, queries and waits. All other metrics share the last place. */
    public static int rank(MetricId metric) {
        int index = MOST_COSTLY.indexOf(metric.type());
        return index < 0 ? MOST_COSTLY.size() : index;
    }

    /** How many times its old value a value is; 1 if there is none. */
    public static BigDecimal factor(Amount now, Optional<Amount> before) {
        return before.map(old -> value(now).divide(value(old).max(TINY), MathContext.DECIMAL64))
                .orElse(BigDecimal.ONE);
    }

    /** The instructions, unless they are merely those that allocate the new objects. */
    private static Optional<LimitCheck> work(List<LimitCheck> broken) {
        Optional<LimitCheck> objects = amountOf(Metric.BLOCKS, broken);
        return amountOf(Metric.INSTRUCTIONS, broken)
                .filter(check -> objects.isEmpty()
                        || added(check).compareTo(added(objects.get()).multiply(INSTRUCTIONS_PER_OBJECT)) > 0)
                .or(() -> objects);
    }

    private static boolean outgrows(LimitCheck check, LimitCheck work) {
        MetricType type = check.metric().type();
        boolean onLocks = type == MetricType.LOCKS_SHARED || type == MetricType.LOCKS_INSTRUCTIONS;
        if (work.metric() == Metric.INSTRUCTIONS && factorOf(work).compareTo(MUCH_MORE) >= 0) {
            return !onLocks
                    && type != MetricType.OBJECTS
                    && !isNew(check)
                    && factorOf(check).compareTo(factorOf(work).movePointRight(1)) > 0;
        }
        if (work.metric() == Metric.INSTRUCTIONS && type == MetricType.LOCKS_INSTRUCTIONS) {
            return added(check).compareTo(added(work).multiply(FOLLOWS)) > 0;
        }
        BigDecimal explained = factorOf(work).subtract(BigDecimal.ONE).abs().multiply(FOLLOWS);
        return !(isNew(work) && followsFromOthers(check))
                && factorOf(check).subtract(BigDecimal.ONE).compareTo(explained) > 0;
    }

    private static boolean followsFromOthers(LimitCheck check) {
        MetricType type = check.metric().type();
        return type == MetricType.BYTES || type == MetricType.LOCKS_INSTRUCTIONS || type.isTime();
    }

    private static Optional<LimitCheck> amountOf(MetricId metric, List<LimitCheck> checks) {
        return checks.stream()
                .filter(check ->
                        check.classes().isEmpty() && check.limit().measure().equals(Measure.steady(metric)))
                .findFirst();
    }

    private static boolean isNew(LimitCheck check) {
        return check.before().filter(before -> before.difference() <= 0).isPresent();
    }

    private static Complexity complexity(LimitCheck check) {
        return check.classes().map(LimitCheck.Classes::actual).orElse(Complexity.CONSTANT);
    }

    private static BigDecimal factorOf(LimitCheck check) {
        return check.classes().isPresent() ? BigDecimal.ONE : factor(check.actual(), check.before());
    }

    public static BigDecimal added(LimitCheck check) {
        return value(check.actual())
                .subtract(check.before().map(Severity::value).orElse(BigDecimal.ZERO));
    }

    public static BigDecimal value(Amount amount) {
        return BigDecimal.valueOf(amount.difference())
                .divide(BigDecimal.valueOf(amount.messages()), MathContext.DECIMAL64);
    }
}
