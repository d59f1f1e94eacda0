package dev.postage.calibration.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.postage.calibration.data.Observation;
import dev.postage.calibration.data.Quantities;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PriceFitTest {
    private static final Map<String, Double> TRUE_NS =
            Map.of("copy", 0.3, "object", 7.0, "write", 4_000.0, "unused", 1.0);
    private static final Map<String, Double> STARTING_NS =
            Map.of("copy", 1.0, "object", 2.0, "write", 1_000.0, "unused", 50.0);

    private final Random random = new Random(1);

    @Test
    void recoversKnownPricesFromNoisyTimes() {
        assertNearTruePrices(PriceFit.fit(observations(90, 1), STARTING_NS), 5);
    }

    @Test
    void resistsWorkloadsThatAreThirtyTimesSlower() {
        List<Observation> observations = new ArrayList<>(observations(90, 1));
        observations.addAll(observations(6, 30));

        assertNearTruePrices(PriceFit.fit(observations, STARTING_NS), 10);
    }

    @Test
    void keepsTheStartingPriceOfWorkThatNobodyDoes() {
        assertThat(PriceFit.fit(observations(9, 1), STARTING_NS).get("unused")).isCloseTo(50, withinPercentage(0.001));
    }

    @Test
    void needsAStartingPriceForEveryKindOfWork() {
        Map<String, Double> incomplete = new HashMap<>(STARTING_NS);
        incomplete.remove("write");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> PriceFit.fit(observations(1, 1), incomplete))
                .withMessage("'write' needs a starting price above 0");
    }

    private static void assertNearTruePrices(Map<String, Double> fittedNs, int percent) {
        for (String key : List.of("copy", "object", "write")) {
            assertThat(fittedNs.get(key)).as(key).isCloseTo(TRUE_NS.get(key), withinPercentage(percent));
        }
    }

    private List<Observation> observations(int count, double slowdown) {
        return Stream.generate(() -> observation(slowdown)).limit(count).toList();
    }

    private Observation observation(double slowdown) {
        Map<String, Double> work =
                Map.of("copy", around(10_000), "object", around(400), "write", around(1), "unused", 0.0);
        Quantities quantities = new Quantities("synthetic", 1, work);
        return new Observation(
                quantities, slowdown * quantities.estimateNs(TRUE_NS) * Math.exp(0.05 * random.nextGaussian()));
    }

    private double around(double typical) {
        return typical * Math.exp(2 * random.nextGaussian());
    }
}
