package dev.postage.report.verdict;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.BackgroundCost;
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
 * first. The others follow by the time that their growth adds.
 */
public final class Severity {
    /** Replaces a divisor of zero, so that growth from nothing ranks first. */
    private static final BigDecimal TINY = new BigDecimal("1e-12");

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
            MetricType.UNCOMPILED_METHODS,
            // only counted because the user cares about them
            MetricType.CALLS);

    private Severity() {}

    /** The worst first, and instructions second at the latest. Of two limits on one measure, the stricter comes first. */
    public static List<LimitCheck> ranked(List<LimitCheck> broken) {

        List<LimitCheck> ranked = new ArrayList<>(broken);
        ranked.sort(Comparator.comparing(Severity::complexity)
                .reversed()
                .thenComparing(check -> check.limit().measure().phase())
                // among leaks, queries and waits, the user knows best which one matters
                .thenComparing(check -> check.hasDefaultLimit()
                        || !MOST_COSTLY.contains(check.metric().type()))
                .thenComparingInt(check -> rank(check.metric()))
                .thenComparing(check -> addedTime(check).negate())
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
        MetricId counted = metric.type().isBackground() ? BackgroundCost.counterpart(metric) : metric;
        int index = MOST_COSTLY.indexOf(counted.type());
        return index < 0 ? MOST_COSTLY.size() : index;
    }

    /** How many times its old value a value is; 1 if there is none. */
    public static BigDecimal factor(Amount now, Optional<Amount> before) {
        return before.map(old -> value(now).divide(value(old).max(TINY), MathContext.DECIMAL64))
                .orElse(BigDecimal.ONE);
    }

    /**
     * A rough price of the growth, in the time of one instruction. The estimate of time is the sum of such prices, and
     * names no cause, so it comes last.
     */
    private static BigDecimal addedTime(LimitCheck check) {
        double price = switch (check.metric().type()) {
            case TIME -> 0;
            case BYTES, COMPILED_BYTES, PEAK_BYTES, BACKGROUND_BYTES, BYTES_COPIED, BYTES_PROCESSED -> 0.125;
            // other threads have to wait for these, but they are among the instructions already
            case LOCKS_INSTRUCTIONS -> 0.3;
            case OBJECTS -> 20;
            case LOCKS, LOCKS_SHARED, LOCKS_READ, NATIVE_CALLS -> 100;
            case EXCEPTIONS, HANDOFFS, SOCKET_WRITES, FILE_WRITES, FILE_READS, FILE_OPERATIONS -> 10_000;
            case CLASSES -> 100_000;
            default -> 1;
        };
        return BigDecimal.valueOf(price).multiply(added(check));
    }

    private static Optional<LimitCheck> amountOf(MetricId metric, List<LimitCheck> checks) {
        return checks.stream()
                .filter(check ->
                        check.classes().isEmpty() && check.limit().measure().equals(Measure.steady(metric)))
                .findFirst();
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
