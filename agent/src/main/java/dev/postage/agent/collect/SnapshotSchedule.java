package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageDeliveries;

/**
 * The deliveries after which counters are kept besides 1, 10, 100 and so on: the one before the last of all that are
 * planned, and the one before the last of half as many. A run of 2N so has an image at the same delivery as the run of N,
 * and that delivery is the last one in neither, since a last one may end in its own way, as by flushing half a batch. Images
 * after a quarter and after three quarters hold what lies between them apart from how a run starts and ends.
 *
 * @param deliveries planned, 0 when unknown
 */
record SnapshotSchedule(long deliveries) {

    /** Whether the image after this delivery, from 1, is kept. */
    boolean keeps(long delivery) {
        return PostageDeliveries.isPowerOfTen(delivery) || (delivery < deliveries && next(delivery - 1) == delivery);
    }

    /** The next delivery after which an image is wanted at all, powers of ten left out; all that follow the plan's last are. */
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
