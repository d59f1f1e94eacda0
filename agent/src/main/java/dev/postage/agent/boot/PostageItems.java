package dev.postage.agent.boot;

/**
 * Counts items of a metric whose names are only known at run time, such as SQL statements. Like a {@linkplain PostageTypes type},
 * each item gets a class number and a page of its own, which has one slot.
 */
final class PostageItems {
    private PostageItems() {}

    /**
     * Adds 1 to a method's slot for a metric, and to one of the metric's items. The current thread must not be muted.
     *
     * @param counts the method's counters: the page of its class, or those of its call path
     * @param item the item's class number
     */
    static void increment(long[] counts, int slot, int item) {
        if (!PostageTree.on) {
            PostageCounters.page(item)[0]++;
            counts[slot]++;
        } else if (counts[0] != 0) {
            PostageThreads.current().pathTracker.leafCounters(counts, item)[1]++;
            counts[slot]++;
        }
    }
}
