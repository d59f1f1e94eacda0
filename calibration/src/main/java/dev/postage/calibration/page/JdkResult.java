package dev.postage.calibration.page;

import dev.postage.calibration.data.Observation;
import dev.postage.calibration.data.Quantities;
import dev.postage.calibration.fit.Accuracy;
import java.util.List;
import java.util.Map;

/** How the estimate and plain instructions do on the held-out workloads of one JDK. */
public record JdkResult(int jdk, Accuracy estimate, Accuracy instructions) {

    /** Judges the prices by at least one observation. */
    public static JdkResult of(int jdk, List<Observation> heldOut, Map<String, Double> pricesNs) {
        return new JdkResult(
                jdk,
                Accuracy.of(heldOut, quantities -> quantities.estimateNs(pricesNs)),
                Accuracy.of(heldOut, Quantities::instructions));
    }
}
