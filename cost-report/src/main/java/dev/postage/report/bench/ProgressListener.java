package dev.postage.report.bench;

/** Receives the progress of throughput runs. */
public interface ProgressListener {

    /** So many runs there will be, those that have ended among them; may be corrected later. */
    void expects(int runs);

    /** A run begins. */
    void begins(String what, long messages);

    /** The run has ended. */
    void ends();
}
