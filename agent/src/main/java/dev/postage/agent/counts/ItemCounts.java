package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.List;

/** The blocks that add the items of extra metrics to the threads of a snapshot, and to delivery points. */
final class ItemCounts {
    private ItemCounts() {}

    /** Whether any thread of the snapshot has items. */
    static boolean any(Snapshot snapshot) {
        for (ThreadCounts thread : snapshot.threads()) {
            if (!thread.items().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Whether any test has items. */
    static boolean any(List<PointCounts> tests) {
        for (PointCounts test : tests) {
            if (!test.first().items().isEmpty() || !test.later().items().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Writes the payload for a snapshot. */
    static void write(Snapshot snapshot, BlockOutput payload) {
        for (ThreadCounts thread : snapshot.threads()) {
            writeList(thread.items(), payload);
        }
    }

    /** Writes the payload for tests. */
    static void write(List<PointCounts> tests, BlockOutput payload) {
        for (PointCounts test : tests) {
            writeList(test.first().items(), payload);
            writeList(test.later().items(), payload);
        }
    }

    static void writeList(List<ItemCount> items, BlockOutput payload) {
        payload.number(items.size());
        for (ItemCount count : items) {
            payload.number(count.metric());
            payload.name(count.item());
            payload.number(count.value());
        }
    }

    /** Reads the payload, and returns the snapshot with its items. */
    static Snapshot addedTo(Snapshot snapshot, BlockInput payload, int metrics) throws CountsFormatException {
        List<ThreadCounts> threads = new ArrayList<>();
        for (ThreadCounts thread : snapshot.threads()) {
            threads.add(thread.with(thread.methods(), readList(payload, metrics)));
        }
        return new Snapshot(snapshot.mark(), threads, snapshot.handovers());
    }

    /** Reads the payload, and returns the tests with their items. */
    static List<PointCounts> addedTo(List<PointCounts> tests, BlockInput payload, int metrics)
            throws CountsFormatException {
        List<PointCounts> result = new ArrayList<>();
        for (PointCounts test : tests) {
            result.add(test.withItems(readList(payload, metrics), readList(payload, metrics)));
        }
        return result;
    }

    static List<ItemCount> readList(BlockInput payload, int metrics) throws CountsFormatException {
        List<ItemCount> items = new ArrayList<>();
        for (int left = payload.count("items", 3); left > 0; left--) {
            items.add(read(payload, metrics));
        }
        return items;
    }

    private static ItemCount read(BlockInput payload, int metrics) throws CountsFormatException {
        int start = payload.position();
        long metric = payload.number("the metric of an item");
        if (metric >= metrics) {
            throw new CountsFormatException(
                    start, "an item names metric " + metric + ", but the file has only " + metrics);
        }
        return new ItemCount((int) metric, payload.text("the name of an item"), payload.number("an item's count"));
    }
}
