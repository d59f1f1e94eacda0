package dev.postage.report.cli.bench;

/**
 * One timed run; times in nanoseconds.
 *
 * @param round it belongs to, from 1; the loops of one round ran one after the other
 * @param messages between the first and the last delivery
 * @param windowNs from the one to the other
 * @param cpuNs processor time of the consumer's threads
 * @param busyNs how long the busiest stage of the loop ran or waited for a processor, and not for messages
 * @param allocatedBytes by the consumer's threads
 * @param collectionNs of the garbage collector
 * @param fedMessages published beside the consumer, after the head start
 * @param feedingNs it took, without pauses
 * @param lowestBacklog the fewest messages seen waiting while there were others to publish
 * @param emptyNs how long none was waiting in that time
 */
public record Sample(
        int round,
        long messages,
        long windowNs,
        long cpuNs,
        long busyNs,
        long allocatedBytes,
        long collectionNs,
        long fedMessages,
        long feedingNs,
        long lowestBacklog,
        long emptyNs) {
    private static final double NS_PER_SECOND = 1e9;

    /** Messages in a second. */
    double rate() {
        return messages * NS_PER_SECOND / windowNs;
    }

    double nsPerMessage() {
        return (double) windowNs / messages;
    }

    /** The part of the window in which even the busiest stage waited for messages, 0 to 1. */
    double idleShare() {
        return Math.max(0, 1 - (double) busyNs / windowNs);
    }

    /** The part of the window in which the queue was empty and the feeder not done, 0 to 1. */
    double emptyShare() {
        return Math.min(1, (double) emptyNs / windowNs);
    }
}
