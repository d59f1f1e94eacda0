package dev.postage.report.verdict;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.baseline.SizeLines;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Spread;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.cost.size.Curve;
import dev.postage.report.cost.size.Formula;
import dev.postage.report.cost.size.Scaling;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A metric that certainly has another complexity class than in the baseline, by an amount that matters.
 *
 * @param flatter its curve on the side with the better class
 * @param steeper its curve on the other side
 */
record ClassChange(MetricId metric, Curve flatter, Curve steeper) {
    /** Real messages are often larger than those of a test, so a term is weighed at this multiple of the largest size. */
    private static final int HORIZON_FACTOR = 10;

    private static final BigDecimal NEGLIGIBLE_SHARE = new BigDecimal("0.01");

    /** A metric follows timing if its JVMs differ by more than a tenth. */
    private static final int STEADY_DIVISOR = 10;

    /** The metrics that moved to a worse class; none unless both sides have sizes. */
    static List<ClassChange> worse(Recorded baseline, Cost cost) {
        return gated(baseline, cost)
                .flatMap(metric -> of(metric, baseline.scaling(), cost.scaling()).stream())
                .toList();
    }

    /** The metrics that moved to a better class. */
    static List<ClassChange> better(Recorded baseline, Cost cost) {
        return gated(baseline, cost)
                .flatMap(metric -> of(metric, cost.scaling(), baseline.scaling()).stream())
                .toList();
    }

    private static Stream<MetricId> gated(Recorded baseline, Cost cost) {
        return cost.figures().metricsSharedWith(baseline.figures()).stream()
                // the estimate of time only repeats what the counts say
                .filter(metric -> SizeLines.keeps(metric) && !metric.type().isTime())
                .filter(metric -> isSteady(metric, baseline.spread()) && isSteady(metric, cost.spread()));
    }

    private static boolean isSteady(MetricId metric, Spread spread) {
        return spread.width(metric) <= metric.of(spread.lowest()) / STEADY_DIVISOR;
    }

    private static Optional<ClassChange> of(MetricId metric, Optional<Scaling> flatter, Optional<Scaling> steeper) {
        Optional<Curve> flat = ComplexityLimits.curve(flatter, metric);
        Optional<Curve> steep = ComplexityLimits.curve(steeper, metric);
        if (flat.isEmpty() || steep.isEmpty()) {
            return Optional.empty();
        }
        ClassChange change = new ClassChange(metric, flat.get(), steep.get());
        // any list or builder that grows allocates a logarithmic number of arrays
        boolean onlyResizes =
                metric == Metric.BLOCKS && !change.steeper.atLeast().isWorseThan(Complexity.LOGARITHMIC);
        // work in bulk is cheaper than the instructions of any loop over the same data
        boolean inBulk = metric.type() == MetricType.BYTES_COPIED || metric.type() == MetricType.BYTES_PROCESSED;
        Optional<Curve> loop = ComplexityLimits.curve(flatter, Metric.INSTRUCTIONS);
        boolean replacesLoop = inBulk && loop.isPresent() && !change.outgrows(loop.get());
        boolean counts = change.outgrows(change.flatter) && change.matters() && !onlyResizes && !replacesLoop;
        return counts ? Optional.of(change) : Optional.empty();
    }

    private boolean outgrows(Curve other) {
        return steeper.atLeast().isWorseThan(other.atMost());
    }

    /** Without a formula, only the growth that was measured counts. */
    private boolean matters() {
        Curve.Point last = steeper.points().getLast();
        long horizon = HORIZON_FACTOR * Math.min(last.size(), Long.MAX_VALUE / HORIZON_FACTOR);
        BigDecimal total = steeper.formula().map(formula -> formula.at(horizon)).orElse(last.value());
        BigDecimal excess = steeper.formula()
                .map(formula -> excess(formula, horizon))
                .orElse(last.value().subtract(steeper.points().getFirst().value()));
        return excess.compareTo(total.multiply(NEGLIGIBLE_SHARE).max(BigDecimal.valueOf(negligibleAmount()))) > 0;
    }

    /** The sum of the terms that grow faster than the flatter curve. */
    private BigDecimal excess(Formula formula, long size) {
        return formula.terms().stream()
                .filter(term -> term.complexity().isWorseThan(flatter.atMost()))
                .map(term -> term.at(size))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Per message. It covers what the extra digits of a larger number cost. */
    private int negligibleAmount() {
        return switch (metric.type()) {
            case INSTRUCTIONS,
                    BYTES,
                    BYTES_DIRECT,
                    PEAK_BYTES,
                    BYTES_COPIED,
                    BYTES_PROCESSED,
                    SOCKET_BYTES_READ,
                    SOCKET_BYTES_WRITTEN,
                    FILE_BYTES_READ,
                    FILE_BYTES_WRITTEN -> 256;
            default -> 1;
        };
    }
}
