package dev.postage.report.result;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.TimeEstimate;
import dev.postage.report.runs.time.Prices;
import dev.postage.report.runs.time.Work;
import dev.postage.report.verdict.Judged;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the estimate of time consists of. It includes the prices, so that a saved result reads the same in later releases.
 *
 * @param work each kind of work that a message does, or did in a comparable baseline; the costliest first
 * @param unpricedCalls the calls of native methods whose own work is missing from the estimate, by method
 */
public record TimeDetails(List<Part> work, @OmittedIfEmpty Map<String, Amount> unpricedCalls) {
    private static final MathContext PRICE_DIGITS = new MathContext(6);

    /**
     * One kind of work.
     *
     * @param kind its {@linkplain Work#key() key}
     * @param quantity how much of it a message does, in its own unit
     * @param baseline the quantity in a comparable baseline that has an estimate
     * @param priceNs what one unit takes
     */
    public record Part(String kind, Amount quantity, Optional<Amount> baseline, BigDecimal priceNs) {}

    /** Empty if the cost has no estimate. */
    static Optional<TimeDetails> of(Judged judged) {
        Figures now = judged.cost().figures();
        if (!hasTime(now)) {
            return Optional.empty();
        }
        Optional<Figures> before = judged.comparable().map(Recorded::figures).filter(TimeDetails::hasTime);
        Map<String, Amount> unpriced = new TreeMap<>();
        TimeEstimate.unpricedCalls(now.steady())
                .forEach((method, calls) -> unpriced.put(method, new Amount(calls, now.messages())));
        return Optional.of(new TimeDetails(parts(now, before), unpriced));
    }

    private static boolean hasTime(Figures figures) {
        return figures.metrics().contains(MetricId.time());
    }

    private static List<Part> parts(Figures now, Optional<Figures> before) {
        return Stream.concat(Stream.of(now), before.stream())
                .flatMap(figures -> TimeEstimate.quantities(figures.steady()).keySet().stream())
                .distinct()
                .map(work -> new Part(
                        work.key(), quantity(now, work), before.map(figures -> quantity(figures, work)), price(work)))
                .sorted(Comparator.comparingDouble(
                        part -> -part.quantity().difference() * part.priceNs().doubleValue()))
                .toList();
    }

    private static Amount quantity(Figures figures, Work work) {
        return new Amount(TimeEstimate.quantities(figures.steady()).getOrDefault(work, 0L), figures.messages());
    }

    /** A price without an exponent, so that it equals the number that is read back from JSON. */
    private static BigDecimal price(Work work) {
        return new BigDecimal(BigDecimal.valueOf(Prices.shipped().of(work))
                .round(PRICE_DIGITS)
                .stripTrailingZeros()
                .toPlainString());
    }
}
