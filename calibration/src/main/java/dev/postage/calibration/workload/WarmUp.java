package dev.postage.calibration.workload;

/** How long the JIT compiler needs for a workload, which decides how long the workload is timed. */
public enum WarmUp {
    /** A few methods. */
    SHORT(1_200),
    /** A small library, or a small part of a large one. */
    MEDIUM(4_000),
    /** Hundreds of hot methods. */
    LONG(7_000);

    private final int runMs;

    WarmUp(int runMs) {
        this.runMs = runMs;
    }

    /** The length of the whole timed run, including the warm-up. */
    public int runMs() {
        return runMs;
    }
}
