package dev.postage.report.bench;

/**
 * What the consumer did between the first and the last delivery of a timed run; times in nanoseconds.
 *
 * @param windowNs the time between those two deliveries
 * @param cpuNs processor time of the consumer's threads
 * @param busyNs how long the busiest stage of the loop ran or waited for a processor, and not for messages
 * @param allocatedBytes by the consumer's threads
 * @param collectionNs the time spent in the garbage collector
 */
record ConsumerWork(long messages, long windowNs, long cpuNs, long busyNs, long allocatedBytes, long collectionNs) {
    double cpuNsPerMessage() {
        return (double) cpuNs / messages;
    }

    double allocatedBytesPerMessage() {
        return (double) allocatedBytes / messages;
    }

    /** The fraction of the window in which the garbage collector worked, 0 to 1. */
    double collectionShare() {
        return (double) collectionNs / windowNs;
    }
}
