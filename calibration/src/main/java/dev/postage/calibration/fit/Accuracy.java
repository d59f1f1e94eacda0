package dev.postage.calibration.fit;

import dev.postage.calibration.data.Observation;
import dev.postage.calibration.data.Quantities;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * How well a predictor follows the measured time, after one scale factor for all workloads.
 *
 * @param scale the geometric mean of measured time divided by the predictor
 * @param points one for each observation, the largest error first
 */
public record Accuracy(double scale, List<Point> points) {

    /** Compares a predictor, which must be positive, with at least one observation. */
    public static Accuracy of(List<Observation> observations, ToDoubleFunction<Quantities> predictor) {
        double scale = Math.exp(observations.stream()
                .mapToDouble(observation ->
                        Math.log(observation.measuredNs() / predictor.applyAsDouble(observation.quantities())))
                .average()
                .orElseThrow());
        return new Accuracy(
                scale,
                observations.stream()
                        .map(observation -> new Point(
                                observation.workload(),
                                observation.measuredNs(),
                                scale * predictor.applyAsDouble(observation.quantities())))
                        .sorted(Comparator.comparingDouble(Point::factor).reversed())
                        .toList());
    }

    /** The number of workloads that are off by at most this factor, in either direction. */
    public long countWithin(double factor) {
        return points.stream().filter(point -> point.factor() <= factor).count();
    }

    /** The median of the factors by which the workloads are off. */
    public double typicalFactor() {
        return (points.get((points.size() - 1) / 2).factor()
                        + points.get(points.size() / 2).factor())
                / 2;
    }

    /** The workload that is furthest off. */
    public Point worst() {
        return points.get(0);
    }

    /** One workload's measured time and its scaled prediction. */
    public record Point(String workload, double measuredNs, double predictedNs) {

        /** The ratio of the larger time to the smaller one; at least 1. */
        public double factor() {
            return Math.max(predictedNs / measuredNs, measuredNs / predictedNs);
        }
    }
}
