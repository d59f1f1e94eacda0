package dev.postage.agent.collect.snapshot;

import dev.postage.agent.boot.PostageDeliveries;

/**
 * Decides after which deliveries a snapshot is kept, besides 1, 10, 100 and so on.
 *
 * <p>Snapshots are kept after the second to last delivery, and at the same point of a run half as long. Runs of N and
 * 2N deliveries can then be compared at a delivery that is the last in neither; the last one may be special, for
 * example by flushing a partial batch. Snapshots after one quarter and three quarters isolate the middle of the run.
 *
 * @param deliveries planned, 0 when unknown
 */
record SnapshotSchedule(long deliveries) {

    /** Whether the snapshot after this delivery, counted from 1, is kept. */
    boolean keeps(long delivery) {
        return PostageDeliveries.isPowerOfTen(delivery) || (delivery < deliveries && next(delivery - 1) == delivery);
    }

    /**
     * The next delivery that needs a snapshot, ignoring powers of ten. From the last planned delivery on, every one
     * does.
     */
    long next(long delivery) {
        long quarter = deliveries / 4;
        long threeQuarters = deliveries - (deliveries + 3) / 4;
        if (delivery < quarter) {
            return quarter;
        }
        if (delivery < deliveries / 2 - 1) {
            return deliveries / 2 - 1;
        }
        if (delivery < threeQuarters) {
            return threeQuarters;
        }
        return delivery < deliveries - 1 ? deliveries - 1 : deliveries;
    }
}
