package dev.postage.calibration.fit;

import dev.postage.calibration.data.Observation;
import dev.postage.report.runs.time.Work;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hipparchus.linear.Array2DRowRealMatrix;
import org.hipparchus.linear.ArrayRealVector;
import org.hipparchus.linear.RealMatrix;
import org.hipparchus.linear.RealVector;
import org.hipparchus.optim.nonlinear.vector.leastsquares.LeastSquaresBuilder;
import org.hipparchus.optim.nonlinear.vector.leastsquares.LeastSquaresProblem;
import org.hipparchus.optim.nonlinear.vector.leastsquares.LevenbergMarquardtOptimizer;
import org.hipparchus.util.Pair;

/**
 * Finds the prices that minimise the squared error of log(estimated / measured time), so that a factor of 2 weighs the same
 * in a short workload as in a long one. The unknowns are the logarithms of the prices, which keeps the prices positive.
 */
public final class PriceFit {
    /** Log errors beyond this count linearly (pseudo-Huber loss), so that a workload that the model cannot explain does not bend the prices. */
    private static final double OUTLIER_ERROR = 0.4;

    /**
     * The weight of log(price / starting price). Moving a price by a factor of 2 costs as much as an error of 15 % in one workload.
     */
    private static final double PULL = 0.2;

    /**
     * The same for the kinds of ordinary bytecode. They always occur together, so with a weak pull the fit uses a rare kind, such as
     * casts, to make up for whatever the model lacks. An edit that adds one cast would then look like a regression.
     */
    private static final double BYTECODE_PULL = 0.6;

    private static final List<String> BYTECODE_KINDS =
            EnumSet.range(Work.MOVE, Work.TYPE_CHECK).stream().map(Work::key).toList();

    private static final int MAX_STEPS = 10_000;

    private final List<Observation> observations;
    private final List<String> keys;
    private final double[] start;

    private PriceFit(List<Observation> observations, Map<String, Double> startingPricesNs) {
        this.observations = observations;
        this.keys = List.copyOf(observations.get(0).quantities().work().keySet());
        this.start = keys.stream()
                .mapToDouble(key -> logOfStart(key, startingPricesNs))
                .toArray();
    }

    /**
     * Returns a price in nanoseconds for each kind of work. A kind that no workload does keeps its starting price.
     *
     * @param observations at least one, all with the same kinds of work
     * @throws IllegalArgumentException if a kind of work has no positive starting price
     */
    public static Map<String, Double> fit(List<Observation> observations, Map<String, Double> startingPricesNs) {
        return new PriceFit(observations, startingPricesNs).solve();
    }

    private Map<String, Double> solve() {
        LeastSquaresProblem problem = new LeastSquaresBuilder()
                .start(start)
                .model(this::residuals)
                .target(new double[observations.size() + keys.size()])
                .maxEvaluations(MAX_STEPS)
                .maxIterations(MAX_STEPS)
                .build();
        return pricesNs(new LevenbergMarquardtOptimizer().optimize(problem).getPoint());
    }

    /** One residual for each observation, then one for each price, with their derivatives. */
    private Pair<RealVector, RealMatrix> residuals(RealVector logPrices) {
        Map<String, Double> pricesNs = pricesNs(logPrices);
        double[] residuals = new double[observations.size() + keys.size()];
        double[][] jacobian = new double[residuals.length][keys.size()];
        for (int row = 0; row < observations.size(); row++) {
            residuals[row] = residual(observations.get(row), pricesNs, jacobian[row]);
        }
        for (int k = 0; k < keys.size(); k++) {
            double pull = BYTECODE_KINDS.contains(keys.get(k)) ? BYTECODE_PULL : PULL;
            residuals[observations.size() + k] = pull * (logPrices.getEntry(k) - start[k]);
            jacobian[observations.size() + k][k] = pull;
        }
        return new Pair<>(new ArrayRealVector(residuals, false), new Array2DRowRealMatrix(jacobian, false));
    }

    /** Returns the signed square root of the loss, and fills in its derivative by each log price. */
    private double residual(Observation observation, Map<String, Double> pricesNs, double[] derivatives) {
        double estimateNs = observation.quantities().estimateNs(pricesNs);
        double error = Math.log(estimateNs / observation.measuredNs());
        double root = Math.hypot(1, error / OUTLIER_ERROR);
        double damping = Math.sqrt(2 / (1 + root));
        for (int k = 0; k < keys.size(); k++) {
            double share = observation.quantities().work().get(keys.get(k)) * pricesNs.get(keys.get(k)) / estimateNs;
            derivatives[k] = share / (damping * root);
        }
        return error * damping;
    }

    private Map<String, Double> pricesNs(RealVector logPrices) {
        Map<String, Double> pricesNs = new LinkedHashMap<>();
        for (int k = 0; k < keys.size(); k++) {
            pricesNs.put(keys.get(k), Math.exp(logPrices.getEntry(k)));
        }
        return pricesNs;
    }

    private static double logOfStart(String key, Map<String, Double> startingPricesNs) {
        double priceNs = startingPricesNs.getOrDefault(key, 0.0);
        if (priceNs <= 0) {
            throw new IllegalArgumentException("'" + key + "' needs a starting price above 0");
        }
        return Math.log(priceNs);
    }
}
