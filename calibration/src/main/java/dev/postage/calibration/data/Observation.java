package dev.postage.calibration.data;

/**
 * The counted work of a message together with its measured time.
 *
 * @param measuredNs processor time, above 0
 */
public record Observation(Quantities quantities, double measuredNs) {

    /** The workload's name. */
    public String workload() {
        return quantities.workload();
    }
}
