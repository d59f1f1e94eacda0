package dev.postage.report.verdict;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Suggests first limits from a measured cost. They pass today and fail as soon as a message allocates one more object.
 */
public final class SuggestedLimits {
    /** What compilers, libraries and updates of Java move without anybody's doing. */
    private static final BigDecimal ROOM = new BigDecimal("1.05");

    private static final MathContext THREE_DIGITS = new MathContext(3, RoundingMode.CEILING);
    private static final BigDecimal HALF = new BigDecimal("0.5");

    private SuggestedLimits() {}

    /**
     * A highest value.
     *
     * @param metric per message
     * @param atMost the value
     * @param tight whether the measured number has no room above it
     */
    public record Start(MetricId metric, BigDecimal atMost, boolean tight) {}

    /**
     * Objects first; none on a metric of which nothing certain is known, or on a built-in one that is zero. None on
     * time either, because new prices would break a fixed limit on it.
     */
    public static List<Start> of(Cost cost) {
        List<Start> limits = new ArrayList<>();
        for (Metric metric : List.of(Metric.BLOCKS, Metric.BYTES, Metric.INSTRUCTIONS)) {
            Measure measure = new Measure(Phase.STEADY, metric);
            if (cost.lowest(measure).difference() >= 0
                    && cost.figures().amount(measure).difference() >= 0) {
                limits.add(metric == Metric.BLOCKS ? blocks(cost, measure) : roomy(metric, cost.highest(measure)));
            }
        }
        for (Limit usual : Limit.defaultsFor(cost.metrics())) {
            builtIn(cost, usual).ifPresent(limits::add);
        }
        return limits;
    }

    /** What the default limit would allow after today's cost. */
    private static Optional<Start> builtIn(Cost cost, Limit usual) {
        MetricId metric = usual.measure().id();
        Recorded today = Recorded.of(cost);
        BigDecimal least = metric.type().isRetained() ? ((Bound.Growth) usual.bound()).floor() : BigDecimal.ZERO;
        boolean matters = metric.type().isBuiltIn()
                && !metric.type().isTime()
                && value(cost.lowest(usual.measure()), 3).compareTo(least) > 0
                && (!metric.type().isWaiting() || today.waitsRegularly());
        if (!matters) {
            return Optional.empty();
        }
        Allowance allowed = DefaultLimits.allowance(usual, today, today);
        return Optional.of(new Start(
                metric,
                allowed.total()
                        .divide(BigDecimal.valueOf(allowed.messages()), THREE_DIGITS)
                        .stripTrailingZeros(),
                false));
    }

    /** Objects that vary by less than half a one leave room for that, so that one more still breaks the limit. */
    private static Start blocks(Cost cost, Measure measure) {
        BigDecimal highest = value(cost.highest(measure), 3);
        BigDecimal width = highest.subtract(value(cost.lowest(measure), 3));
        if (cost.exact()) {
            return new Start(Metric.BLOCKS, highest.stripTrailingZeros(), true);
        }
        return width.compareTo(HALF.movePointLeft(1)) <= 0
                ? new Start(Metric.BLOCKS, value(cost.highest(measure), 1).add(HALF), false)
                : roomy(Metric.BLOCKS, cost.highest(measure));
    }

    private static Start roomy(Metric metric, Amount highest) {
        return new Start(metric, value(highest, 3).multiply(ROOM).round(THREE_DIGITS), false);
    }

    private static BigDecimal value(Amount amount, int decimals) {
        return BigDecimal.valueOf(amount.difference())
                .divide(BigDecimal.valueOf(amount.messages()), decimals, RoundingMode.CEILING);
    }
}
