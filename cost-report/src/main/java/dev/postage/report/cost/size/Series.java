package dev.postage.report.cost.size;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cost per message at four ascending sizes, numbered 0 to 3. Interval i lies between sizes i and i + 1. Its
 * <em>slope</em> is the cost of one more item, which a constant term does not affect. A <em>bend</em> is the change
 * from one slope to the next, which a linear term does not affect either. Immutable.
 */
final class Series {
    /** The relative error of floating point, below which two numbers count as equal. */
    static final double EXACT = 1e-7;

    private final List<Long> sizes;
    private final double[] values = new double[Scaling.MIN_SIZES];

    Series(List<Long> sizes, IntToDoubleFunction value) {
        this.sizes = sizes;
        Arrays.setAll(values, value);
    }

    /**
     * The four sizes to classify by: the largest ones that are well apart, because thresholds disturb small sizes and
     * steps disturb short intervals.
     *
     * @param sizes ascending
     */
    static List<Long> choose(List<Long> sizes) {
        if (sizes.size() < Scaling.MIN_SIZES || Set.copyOf(sizes).size() < sizes.size()) {
            throw new IllegalArgumentException(
                    "at least four sizes are needed, each of them once, but they are " + sizes);
        }
        TreeSet<Long> all = new TreeSet<>(sizes);
        List<Long> halving = Stream.iterate(all.last(), Objects::nonNull, size -> all.floor(size / 2))
                .limit(Scaling.MIN_SIZES)
                .sorted()
                .toList();
        return halving.size() == Scaling.MIN_SIZES
                ? halving
                : IntStream.rangeClosed(0, 3)
                        .mapToObj(i -> sizes.get(i * (sizes.size() - 1) / 3))
                        .toList();
    }

    /** The values of a shape at the same sizes. */
    Series of(Shape shape) {
        return new Series(sizes, i -> shape.at(size(i)));
    }

    Series plus(Series other) {
        return new Series(sizes, i -> values[i] + other.values[i]);
    }

    Series times(double factor) {
        return new Series(sizes, i -> values[i] * factor);
    }

    long size(int i) {
        return sizes.get(i);
    }

    double value(int i) {
        return values[i];
    }

    double perItem(int i) {
        return values[i] / (double) size(i);
    }

    double step(int interval) {
        return values[interval + 1] - values[interval];
    }

    double slope(int interval) {
        return slope(interval, interval + 1);
    }

    double slope(int from, int to) {
        return (values[to] - values[from]) / (double) (size(to) - size(from));
    }

    double bend(int i) {
        return slope(i + 1) - slope(i);
    }

    /** How much more the last items cost than the first ones, per item. */
    double rise() {
        return slope(2) - slope(0);
    }

    /** The rise as a share of the cost of the last items: 0 for a line, and 0.75 for n² at sizes that double. */
    double curvature() {
        return rise() / Math.max(slope(2), perItem(3));
    }

    /** The power of n by which the cost grows between two sizes; not finite if either cost is zero or less. */
    double exponent(int from, int to) {
        return StrictMath.log(values[to] / values[from]) / StrictMath.log((double) size(to) / (double) size(from));
    }

    /** Whether the cost grows in every interval, and faster in each than in the one before. */
    boolean accelerates() {
        return slope(0) > 0 && bendsUpwards();
    }

    /** Whether the average item costs more at each size than at the one before. */
    boolean risesPerItem() {
        return IntStream.range(0, 3).allMatch(i -> perItem(i + 1) > perItem(i) * (1 + EXACT));
    }

    private boolean bendsUpwards() {
        return Math.min(bend(0), bend(1)) > EXACT * slope(2);
    }

    /** How far the estimates of a shape's coefficient from different intervals disagree: 0 if it fits exactly, at most 1. */
    double misfit(Shape shape) {
        Series ideal = of(shape);
        if (shape.isWorseThan(Shape.LINEAR)) {
            return gap(bend(0) / ideal.bend(0), bend(1) / ideal.bend(1));
        }
        double last = step(2) / ideal.step(2);
        return Math.max(gap(step(0) / ideal.step(0), last), gap(step(1) / ideal.step(1), last));
    }

    /** The difference of two numbers relative to the larger; 1 unless both are positive. */
    static double gap(double one, double other) {
        return one > 0 && other > 0 ? 1 - Math.min(one, other) / Math.max(one, other) : 1;
    }

    /** Whether this is two straight lines that meet at a whole size, as when items cost more beyond a threshold. */
    boolean hasThreshold() {
        return slope(0) >= 0 && bendsUpwards() && Math.abs(threshold() - Math.rint(threshold())) < EXACT;
    }

    /** The size at which the lines through the first and the last interval meet. */
    double threshold() {
        return (double) size(1) + (double) (size(2) - size(1)) * bend(1) / rise();
    }

    /** The fewest equal events, such as flushes of a buffer, that can make up the growth. */
    double events() {
        BigInteger thousandths = IntStream.range(0, 3)
                .mapToObj(i -> BigInteger.valueOf(Math.round(step(i) * 1000)))
                .reduce(BigInteger.ZERO, BigInteger::gcd);
        return (values[3] - values[0]) * 1000 / thousandths.doubleValue();
    }

    /** The best estimate of the coefficient, if this shape is that of the leading term. */
    double coefficient(Shape shape) {
        Series ideal = of(shape);
        // The largest sizes say most about still larger ones, but only the whole range evens out steps and noise.
        return switch (shape.complexity()) {
            case CONSTANT -> values[3];
            case LOGARITHMIC -> slope(0, 3) / ideal.slope(0, 3);
            case LINEAR -> hasThreshold() || gap(slope(1), slope(2)) < 0.05 ? slope(2) : slope(0, 3);
            case N_LOG_N, QUADRATIC ->
                misfit(shape) < 0.1
                        ? bend(1) / ideal.bend(1)
                        : (slope(1, 3) - slope(0)) / (ideal.slope(1, 3) - ideal.slope(0));
            case CUBIC -> cubicPart() / ideal.cubicPart();
            case POLYNOMIAL, EXPONENTIAL -> step(2) / ideal.step(2);
        };
    }

    /** What is left of the last bend without the quadratic term that explains the first. */
    private double cubicPart() {
        Series square = of(Shape.QUADRATIC);
        return bend(1) - bend(0) * square.bend(1) / square.bend(0);
    }
}
