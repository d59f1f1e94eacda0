package dev.postage.agent.collect.snapshot;

import dev.postage.agent.boot.PostageBuffers;
import dev.postage.agent.boot.PostageSheet;
import dev.postage.agent.boot.PostageSlice;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.ThreadCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The counters of requests by method and call path, which snapshots list like threads. A pool of 200 threads would otherwise keep 200
 * copies of them. Thread-safe.
 */
public final class RequestThreads {

    private final Map<String, ThreadSnapshot> byRow = new TreeMap<>();

    /** For requests whose rows are not told apart. There are as many as threads have ever added to them at once. */
    private final List<PostageSheet> shared = new ArrayList<>();

    private final List<PostageSheet> free = new ArrayList<>();

    /** Adds the counters of slices that have ended to the thread with this name. */
    public synchronized void add(String name, List<PostageSlice> slices) {
        if (!byRow.containsKey(name)) {
            byRow.put(name, new ThreadSnapshot(name));
        }
        for (PostageSlice slice : slices) {
            byRow.get(name).add(slice);
        }
    }

    /** Lends a sheet to which the caller adds counts; {@link #giveBack} must follow. */
    public synchronized PostageSheet borrow() {
        if (free.isEmpty()) {
            free.add(new PostageSheet(false));
            shared.add(free.get(0));
        }
        PostageSheet sheet = free.remove(free.size() - 1);
        PostageBuffers.lend(sheet);
        return sheet;
    }

    public synchronized void giveBack(PostageSheet sheet) {
        free.add(sheet);
    }

    /** The totals so far. Those of rows are not copied. */
    synchronized List<ThreadSnapshot> sums() {
        List<ThreadSnapshot> sums = new ArrayList<>(byRow.values());
        if (!shared.isEmpty()) {
            ThreadSnapshot all = new ThreadSnapshot(ServiceCounts.THREAD_PREFIX + "(all)");
            for (PostageSheet sheet : shared) {
                all.add(PostageBuffers.sum(sheet.pages, sheet.buffer), ThreadCounts.VM_BYTES_UNKNOWN);
            }
            sums.add(all);
        }
        return sums;
    }
}
