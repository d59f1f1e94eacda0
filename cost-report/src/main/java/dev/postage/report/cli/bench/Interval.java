package dev.postage.report.cli.bench;

import dev.postage.report.measure.timing.Mean;
import java.util.List;

/**
 * Where a ratio lies, from logarithms of it that were measured independently of each other: Student's t with 95 %
 * confidence.
 *
 * @param middle the geometric mean, less 1
 * @param low the lower end, less 1
 * @param high the upper end, less 1
 * @param detectable the smallest difference from 1 that a measurement with this scatter shows four times in five
 */
public record Interval(double middle, double low, double high, double detectable) {
    private static final double POWER = 0.8;

    /** @param logarithms two or more */
    static Interval of(List<Double> logarithms) {
        Mean mean = Mean.of(logarithms);
        double reach = mean.margin();
        double seen = reach + mean.errorAt(POWER);
        return new Interval(ratio(mean.value()), ratio(mean.value() - reach), ratio(mean.value() + reach), ratio(seen));
    }

    private static double ratio(double logarithm) {
        return Figures.rounded(Math.expm1(logarithm));
    }

    boolean contains(double difference) {
        return low <= difference && difference <= high;
    }
}
