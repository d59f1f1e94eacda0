package dev.postage.report.result;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.cost.size.Curve;
import dev.postage.report.cost.size.Scaling;
import dev.postage.report.verdict.Judged;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * How a scenario's cost grows with the size of a message.
 *
 * @param sizes the sizes that were measured, in ascending order; every other number of the scenario is for the last
 * @param curves of the metrics that are above zero at some size, now or in the baseline
 * @param baseline the curves of those metrics that a comparable baseline has
 * @param prediction present if the user asked for one
 */
public record SizeDetails(
        List<Long> sizes,
        List<Curve> curves,
        @OmittedIfEmpty List<Curve> baseline,
        Optional<Prediction> prediction) {

    /** @throws IllegalArgumentException if there are no sizes, or a curve has other sizes or an unknown metric */
    public SizeDetails {
        if (sizes.isEmpty() || sizes.stream().anyMatch(size -> size < 1)) {
            throw new IllegalArgumentException("the sizes must be a list of positive numbers");
        }
        for (Curve curve : Stream.concat(curves.stream(), baseline.stream()).toList()) {
            String name = metric(curve).displayName();
            if (!curve.points().stream().map(Curve.Point::size).toList().equals(sizes)) {
                throw new IllegalArgumentException("the curve of " + name + " needs one point for each size");
            }
        }
    }

    /**
     * What the formulas give at a size that need not have been measured.
     *
     * @param values the cost per message by metric, for each curve for which {@link #of} has one
     */
    public record Prediction(@AtLeast(1) long size, SortedMap<String, BigDecimal> values) {
        private static final BigDecimal MAX_VALUE = BigDecimal.TEN.pow(18);

        /** A curve's value at a size; empty if it has no formula, or the value exceeds 10¹⁸. */
        public static Optional<BigDecimal> of(Curve curve, long size) {
            return curve.formula()
                    .map(formula -> formula.at(size))
                    .filter(value -> value.compareTo(MAX_VALUE) <= 0)
                    .map(value -> value.setScale(3, RoundingMode.HALF_UP));
        }
    }

    /** Empty for a scenario without sizes. */
    static Optional<SizeDetails> of(Judged judged) {
        return judged.cost().scaling().map(now -> {
            Optional<Scaling> before = judged.comparable()
                    .flatMap(Recorded::scaling)
                    .filter(old -> old.sizes().equals(now.sizes()));
            Function<Curve, Stream<Curve>> earlier = curve -> before.flatMap(old -> old.curve(curve.metric())).stream();
            List<Curve> curves = now.curves().stream()
                    .filter(curve -> isAboveZero(curve) || earlier.apply(curve).anyMatch(SizeDetails::isAboveZero))
                    .toList();
            return new SizeDetails(
                    now.sizes(),
                    curves,
                    curves.stream().flatMap(earlier).toList(),
                    judged.cost().diagnosis().sizes().predicted().stream()
                            .mapToObj(size -> predict(curves, size))
                            .findFirst());
        });
    }

    private static boolean isAboveZero(Curve curve) {
        return curve.points().stream().anyMatch(point -> point.value().signum() > 0);
    }

    private static Prediction predict(List<Curve> curves, long size) {
        SortedMap<String, BigDecimal> values = new TreeMap<>();
        curves.forEach(curve -> Prediction.of(curve, size).ifPresent(value -> values.put(curve.metric(), value)));
        return new Prediction(size, values);
    }

    /** The metric of one of the curves. */
    public static MetricId metric(Curve curve) {
        return MetricId.parse(curve.metric())
                .orElseThrow(() -> new IllegalArgumentException(MetricId.unknown(curve.metric())));
    }

    /** The size at which the scenario's other numbers were measured. */
    public long largest() {
        return sizes.getLast();
    }

    /** The size of the prediction, if there is one. */
    public Optional<Long> predictedSize() {
        return prediction.map(Prediction::size);
    }

    /** Empty if the metric is zero or was not classified. */
    public Optional<Curve> curve(MetricId metric) {
        return curves.stream()
                .filter(curve -> curve.metric().equals(metric.label()))
                .findFirst();
    }

    /** Whether a metric has changed its class, and grows faster than linearly on either side. */
    public boolean changedBeyondLinear(MetricId metric) {
        List<Complexity> classes = Stream.concat(curve(metric).stream(), curve(metric).flatMap(this::before).stream())
                .flatMap(side -> side.complexity().stream())
                .distinct()
                .toList();
        return classes.size() == 2 && Collections.max(classes).isWorseThan(Complexity.LINEAR);
    }

    /** The baseline's curve of the same metric, if its class was clearly worse. */
    public Optional<Curve> steeperBefore(Curve now) {
        return before(now).filter(old -> old.atLeast().isWorseThan(now.atMost()));
    }

    /** The baseline's curve of the same metric. */
    public Optional<Curve> before(Curve now) {
        return baseline.stream()
                .filter(curve -> curve.metric().equals(now.metric()))
                .findFirst();
    }
}
