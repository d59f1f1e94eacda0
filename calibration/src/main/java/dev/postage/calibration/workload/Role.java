package dev.postage.calibration.workload;

/** What a workload's time is used for. A workload's role is chosen before it is first measured, and never changes. */
public enum Role {
    /** The prices are fitted to it. */
    FIT,
    /** The fitted prices are judged by it. */
    HELD_OUT
}
