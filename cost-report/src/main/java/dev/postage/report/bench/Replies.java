package dev.postage.report.bench;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/** The JSON replies of the feeder and the consumer. The programs that write them document the fields. */
final class Replies {
    private Replies() {}

    /** A consumer's run, and its second half. */
    record Run(@JsonUnwrapped ConsumerWork whole, long lateMessages, long lateNs) {

        /** Messages a second in the second half, when the code is warmer. */
        double latePerSecond() {
            return lateMessages * 1e9 / lateNs;
        }
    }

    /** What the feeder did during a run. */
    record Feed(long messages, long activeNs, long lowestBacklog, long emptyNs) {}

    /** The latencies of a run. */
    record Delays(long messages, long p50Ns, long p99Ns, long p999Ns, long maxNs) {}
}
