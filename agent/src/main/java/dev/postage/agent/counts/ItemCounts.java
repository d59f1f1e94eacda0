package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.List;

/** The block that adds the items of extra metrics to the threads of a snapshot. */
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

    /** Writes the payload. */
    static void write(Snapshot snapshot, BlockOutput payload) {
        for (ThreadCounts thread : snapshot.threads()) {
            payload.number(thread.items().size());
            for (ItemCount count : thread.items()) {
                payload.number(count.metric());
                payload.text(count.item());
                payload.number(count.value());
            }
        }
    }

    /** Reads the payload, and returns the snapshot with its items. */
    static Snapshot addedTo(Snapshot snapshot, BlockInput payload, int metrics) throws CountsFormatException {
        List<ThreadCounts> threads = new ArrayList<>();
        for (ThreadCounts thread : snapshot.threads()) {
            List<ItemCount> items = new ArrayList<>();
            for (int left = payload.count("items", 3); left > 0; left--) {
                items.add(read(payload, metrics));
            }
            threads.add(thread.with(thread.methods(), items));
        }
        return new Snapshot(snapshot.mark(), threads, snapshot.handovers());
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
