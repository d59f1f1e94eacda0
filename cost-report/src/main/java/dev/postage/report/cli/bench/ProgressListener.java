package dev.postage.report.cli.bench;

/** Receives the progress of throughput runs. */
public interface ProgressListener {

    /** The total number of runs, including finished ones. It may be corrected later. */
    void expects(int runs);

    /** A run begins. */
    void begins(String what, long messages);

    /** The run has ended. */
    void ends();
}
