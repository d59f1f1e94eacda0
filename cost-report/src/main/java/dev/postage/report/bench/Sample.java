package dev.postage.report.bench;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * One timed run.
 *
 * @param round its round, from 1; the loops of one round ran one after the other
 */
record Sample(
        int round,
        @JsonUnwrapped ConsumerWork consumer,
        @JsonUnwrapped Feeding feeding) {
    private static final double NS_PER_SECOND = 1e9;

    /**
     * What the feeder did meanwhile.
     *
     * @param fedMessages how many were published while the consumer ran
     * @param feedingNs how long publishing them took, without pauses
     * @param lowestBacklog the shortest queue length seen before the feeder finished
     * @param emptyNs how long the queue was empty before the feeder finished
     */
    record Feeding(long fedMessages, long feedingNs, long lowestBacklog, long emptyNs) {}

    /** Messages per second. */
    double rate() {
        return consumer.messages() * NS_PER_SECOND / consumer.windowNs();
    }

    double nsPerMessage() {
        return (double) consumer.windowNs() / consumer.messages();
    }

    /** The fraction of the window in which even the busiest stage waited for messages, 0 to 1. */
    double idleShare() {
        return Math.max(0, 1 - (double) consumer.busyNs() / consumer.windowNs());
    }

    /** The fraction of the window in which the queue was empty before the feeder finished, 0 to 1. */
    double emptyShare() {
        return Math.min(1, (double) feeding.emptyNs() / consumer.windowNs());
    }
}
