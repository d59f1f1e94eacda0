package dev.postage.calibration.data;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The counted work of one message.
 *
 * @param instructions plain bytecode instructions, the predictor that the estimate has to beat
 * @param work the quantity of each kind of work, by its key, in the order of the price table
 */
public record Quantities(String workload, double instructions, Map<String, Double> work) {

    public Quantities {
        work = Collections.unmodifiableMap(new LinkedHashMap<>(work));
    }

    /** The estimated time, given a price in nanoseconds for every key of {@link #work()}. */
    public double estimateNs(Map<String, Double> pricesNs) {
        return work.keySet().stream()
                .mapToDouble(key -> work.get(key) * pricesNs.get(key))
                .sum();
    }
}
