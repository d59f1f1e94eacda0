package dev.postage.report.cost.size;

import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides whether the counts of one method prove that it grows faster than linearly.
 *
 * <p>Among thousands of methods, some bend upwards by chance. So the slighter a bend is, the more exactly it must match
 * a class: a quadratic term of 5 % has to be almost exact, while one that dominates its method may be rough.
 *
 * @param grain see {@link SizeMetric#grain()}
 * @param noise the largest downward bend of any method, which shows how far noise can bend a method upwards
 */
record Evidence(double grain, double noise) {
    /** Over a narrower range of sizes, the steps of an array that grows by half resemble a parabola. */
    private static final int WIDE_RANGE = 6;

    /** A few dozen events, such as the items that pass a filter, can lie close to a parabola by chance. */
    private static final int MANY_EVENTS = 60;

    /** Empty unless the series is quadratic or worse. */
    Optional<Classification> quadraticOrWorse(Series series) {
        if (!series.accelerates()) {
            return Optional.empty();
        }
        if (matches(series, Shape.QUADRATIC)) {
            return Optional.of(Classification.certain(Shape.QUADRATIC));
        }
        return SteepGrowth.in(series, grain).or(() -> roughlyQuadratic(series)).or(() -> slightlyCubic(series));
    }

    private boolean matches(Series series, Shape shape) {
        double misfit = series.misfit(shape);
        boolean exact = misfit < Series.EXACT;
        if (exact ? mayBeThreshold(series) : series.hasThreshold()) {
            return false;
        }
        if (exact && isOfNestedLoops(series.coefficient(shape))) {
            return true;
        }
        return misfit <= allowedMisfit(series)
                && misfit < series.misfit(Shape.N_LOG_N)
                && series.rise() >= 2 * grain
                && ((series.events() >= MANY_EVENTS && standsOut(series)) || (dominates(series) && misfit < 0.02));
    }

    /**
     * Whether a coefficient is a simple fraction, as loops over all pairs or triples give, or over a half or a third of
     * them. Noise hardly ever does.
     */
    private static boolean isOfNestedLoops(double coefficient) {
        return coefficient > 0.24 && Series.gap(24 * coefficient, Math.rint(24 * coefficient)) < Series.EXACT;
    }

    private static double allowedMisfit(Series series) {
        double most = 0.02;
        if (series.risesPerItem()) {
            most = isWide(series) ? 0.15 : 0.05;
        }
        return Math.min(most, Series.EXACT + 0.8 * StrictMath.pow(series.curvature(), 3));
    }

    private boolean standsOut(Series series) {
        return series.rise() > 4 * noise;
    }

    /** Whether the series bends almost as much as n² alone. */
    private static boolean dominates(Series series) {
        return series.risesPerItem()
                && series.curvature() > 0.75 * series.of(Shape.QUADRATIC).curvature();
    }

    /** Whether a series has a share in a term beyond the linear one, which another series may have proven. */
    boolean resembles(Series series, Shape shape) {
        if (shape.equals(Shape.N_LOG_N)) {
            return series.accelerates() && series.misfit(shape) < 0.7;
        }
        double allowed = standsOut(series) || dominates(series) ? 0.35 : 0.002;
        return quadraticOrWorse(series)
                .map(found -> found.shape().complexity() == shape.complexity())
                .orElse(series.accelerates() && series.misfit(shape) < allowed);
    }

    /**
     * Whether a bend may be only a threshold. At some sizes, a threshold gives an exact parabola: numbers gain a digit
     * at 10 for sizes 4, 8, 12 and 16.
     */
    private boolean mayBeThreshold(Series series) {
        boolean furtherDigit = Long.toString(Math.round(series.threshold())).matches("10+|9+");
        boolean convincing =
                dominates(series) || (series.risesPerItem() && !furtherDigit && series.rise() >= 2 * grain);
        return series.hasThreshold() && !convincing;
    }

    /** A cubic term under a large linear one. */
    private Optional<Classification> slightlyCubic(Series series) {
        boolean found = series.rise() > 20 * grain && series.misfit(Shape.CUBIC) < 0.02 && matches(series, Shape.CUBIC);
        return found ? Optional.of(Classification.certain(Shape.CUBIC)) : Optional.empty();
    }

    /** Work that depends on the data, such as an insertion sort, only follows its class on average. */
    private Optional<Classification> roughlyQuadratic(Series series) {
        // An array that doubles can double the cost per item, but no more.
        boolean found = series.perItem(3) >= 2.7 * series.perItem(0)
                && series.perItem(3) >= 6 * grain
                && series.rise() > 1.5 * noise
                && series.events() >= MANY_EVENTS
                && !series.hasThreshold()
                && series.exponent(1, 3) >= 1.7
                && series.exponent(0, 1) >= 1.2
                && series.exponent(1, 2) >= 1.4
                && series.exponent(1, 2) <= 2.7
                && series.exponent(2, 3) >= 1.55
                && series.exponent(2, 3) <= 2.6
                && series.slope(2) >= 1.3 * series.slope(1);
        Complexity atMost = series.exponent(2, 3) > 2.2 ? Complexity.CUBIC : Complexity.QUADRATIC;
        return found
                ? Optional.of(new Classification(Shape.QUADRATIC, Complexity.QUADRATIC, atMost))
                : Optional.empty();
    }

    private static boolean isWide(Series series) {
        return series.size(3) / series.size(0) >= WIDE_RANGE;
    }

    /**
     * Whether each doubling of the size adds about the same to the cost of an item.
     *
     * @param strictness 1 for "likely"; less accepts a hint, and more demands a clear case
     */
    boolean isNLogN(Series series, double strictness) {
        if (!series.accelerates()) {
            return false;
        }
        double misfit = series.misfit(Shape.N_LOG_N);
        double perDoubling = series.coefficient(Shape.N_LOG_N) / grain;
        double share = series.curvature() / series.of(Shape.N_LOG_N).curvature();
        if (misfit < 0.02) {
            return share >= 0.2 * strictness && share < 2.2 && perDoubling >= 0.2 * strictness;
        }
        return misfit <= 0.65 / strictness
                && share >= 0.55 * strictness
                && share < 1.8
                && perDoubling >= 0.4 * strictness
                && series.risesPerItem()
                && !series.hasThreshold();
    }

    /** Whether the average item keeps getting more expensive, at least half as fast as with n log n alone. */
    boolean isRoughlyNLogN(Series series) {
        Series ideal = series.of(Shape.N_LOG_N);
        return series.accelerates()
                && !series.hasThreshold()
                && series.rise() > grain
                && series.curvature() > ideal.curvature() / 2
                && series.curvature() < 2 * ideal.curvature()
                && IntStream.range(0, 3)
                        .allMatch(i -> series.exponent(i, i + 1) - 1 > (ideal.exponent(i, i + 1) - 1) / 2);
    }
}
