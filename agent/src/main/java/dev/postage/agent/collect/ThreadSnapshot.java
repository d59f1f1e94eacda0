package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageExecution;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageTree;
import dev.postage.agent.counts.ThreadCounts;
import java.util.Arrays;

/** A copy of one thread's counters, or the total of several ended threads with the same name. */
final class ThreadSnapshot {
    private static final long[] NONE = new long[0];

    final String name;
    long[][] pages = new long[0][];

    /** The counters by call path; empty unless call paths are recorded and this mark needs them. */
    final CallTreeSnapshot paths = new CallTreeSnapshot();

    /** The merged call trees of ended threads; otherwise null. */
    private PostageTree tree;

    /** Bytes allocated according to the JVM, less the agent's own; or {@link ThreadCounts#VM_BYTES_UNKNOWN}. */
    long allocated;

    /** Whether the thread, or any of the merged threads, has entered a delivery point. */
    boolean delivers;

    ThreadSnapshot(String name) {
        this.name = name;
    }

    /**
     * Copies a thread's counters.
     *
     * @param byPath whether to copy its call tree, if it has one, rather than only the totals
     */
    void copy(PostageThread state, long allocatedBytes, boolean byPath) {
        delivers |= state.delivers;
        if (state.tree != null) {
            copy(state.tree, allocatedBytes, byPath);
        } else if (state.execution == null) {
            copy(state.counts, allocatedBytes);
        } else {
            pages = new long[0][];
            allocated = 0;
            add(state.counts, allocatedBytes);
            addSetAside(state);
        }
    }

    /** Copies a total of ended threads. */
    void copy(ThreadSnapshot ended, boolean byPath) {
        delivers |= ended.delivers;
        if (ended.tree == null) {
            add(ended.pages, ended.allocated);
        } else {
            copy(ended.tree, ended.allocated, byPath);
        }
    }

    private void copy(PostageTree from, long allocatedBytes, boolean byPath) {
        allocated = allocatedBytes;
        if (byPath) {
            paths.copy(from);
        } else {
            pages = CallTreeSnapshot.pages(from);
        }
    }

    /** The counters by class and slot. */
    long[][] pages() {
        return paths.number > 0 ? paths.pages() : pages;
    }

    /** Copies the pages into the existing arrays. Their thread may be running and open a page at any moment. */
    void copy(long[][] counts, long allocatedBytes) {
        allocated = allocatedBytes;
        if (pages.length < counts.length) {
            pages = Arrays.copyOf(pages, counts.length);
        }
        for (int i = 0; i < counts.length; i++) {
            long[] page = counts[i];
            if (page != null) {
                pages[i] = pages[i] == null ? new long[page.length] : pages[i];
                System.arraycopy(page, 0, pages[i], 0, page.length);
            }
        }
    }

    /** Adds the counters of another thread of the same name, which has ended. */
    void add(PostageThread ended) {
        delivers |= ended.delivers;
        if (ended.tree == null) {
            add(ended.counts, ended.endedBytes);
            addSetAside(ended);
        } else {
            tree = tree == null ? PostageTree.sum() : tree;
            tree.add(ended.tree);
            addAllocated(ended.endedBytes);
        }
    }

    /** Adds what the thread had counted before it entered the delivery points that it is still in. */
    private void addSetAside(PostageThread state) {
        for (PostageExecution inside = state.execution; inside != null; inside = inside.around) {
            if (inside.before != null) {
                add(inside.before, 0);
            }
            if (inside.spare != null) {
                add(inside.spare, 0);
            }
        }
    }

    /** Adds the pages. If memory runs out, nothing is added. */
    void add(long[][] counts, long allocatedBytes) {
        makeRoom(counts);
        for (int i = 0; i < counts.length; i++) {
            long[] sum = counts[i] == null ? NONE : pages[i];
            for (int k = 0; k < sum.length; k++) {
                sum[k] += counts[i][k];
            }
        }
        addAllocated(allocatedBytes);
    }

    private void addAllocated(long allocatedBytes) {
        boolean unknown = allocated == ThreadCounts.VM_BYTES_UNKNOWN || allocatedBytes == ThreadCounts.VM_BYTES_UNKNOWN;
        allocated = unknown ? ThreadCounts.VM_BYTES_UNKNOWN : allocated + allocatedBytes;
    }

    private void makeRoom(long[][] counts) {
        if (pages.length < counts.length) {
            pages = Arrays.copyOf(pages, counts.length);
        }
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] != null && pages[i] == null) {
                pages[i] = new long[counts[i].length];
            }
        }
    }
}
