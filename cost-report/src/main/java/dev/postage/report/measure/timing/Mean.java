package dev.postage.report.measure.timing;

import java.util.List;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * The mean of independent samples, and its uncertainty by Student's t.
 *
 * @param value the arithmetic mean
 * @param error its standard error
 * @param count the number of samples, at least 2
 */
public record Mean(double value, double error, int count) {
    private static final double UPPER = 0.975;

    /** The mean of two or more samples. */
    public static Mean of(List<Double> samples) {
        int count = samples.size();
        double mean = samples.stream().mapToDouble(Double::doubleValue).sum() / count;
        double squares = samples.stream()
                .mapToDouble(value -> (value - mean) * (value - mean))
                .sum();
        return new Mean(mean, Math.sqrt(squares / (count - 1) / count), count);
    }

    /** Half the width of the 95 % confidence interval. */
    public double margin() {
        return errorAt(UPPER);
    }

    /** The amount by which the mean is too high at most, with this probability. */
    public double errorAt(double probability) {
        return TDistribution.of(count - 1).inverseCumulativeProbability(probability) * error;
    }
}
