package dev.postage.agent.collect.snapshot;

import dev.postage.agent.boot.PostageExecution;
import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.boot.PostageSheet;
import dev.postage.agent.boot.PostageSlice;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageTree;
import dev.postage.agent.counts.ThreadCounts;
import java.util.Arrays;

/** A copy of one thread's counters, or the total of several ended threads with the same name. */
public final class ThreadSnapshot {
    private static final long[] NONE = new long[0];

    /** Writing the counts file takes several times the memory of the tree itself. */
    private static final long ELEMENTS_PER_PATH = 20;

    public final String name;
    public long[][] pages = new long[0][];

    /** The counters by call path; empty unless call paths are recorded and this mark needs them. */
    public final CallTreeSnapshot paths = new CallTreeSnapshot();

    /** The merged call trees of ended threads; otherwise null. */
    private PostageTree tree;

    /** What ended threads counted in tests and listeners, in addition to the pages; null if there is nothing. */
    private ThreadSnapshot inRows;

    /** Bytes allocated according to the JVM, less the agent's own; or {@link ThreadCounts#VM_BYTES_UNKNOWN}. */
    public long allocated;

    /** Whether the thread, or any of the merged threads, has entered a delivery point. */
    public boolean delivers;

    public ThreadSnapshot(String name) {
        this.name = name;
    }

    /**
     * Copies a thread's counters.
     *
     * @param byPath whether to copy its call tree, if it has one, rather than only the totals
     * @param withRequests whether to include the requests that it is working for
     */
    void copy(PostageThread state, long allocatedBytes, boolean byPath, boolean withRequests) {
        delivers |= state.hasDelivered;
        if (state.callTree != null) {
            copy(state.callTree, allocatedBytes, byPath);
        } else if (state.currentInvocation == null && state.endedInvocations == null && state.setUp == null) {
            copy(PostagePages.of(state, null), allocatedBytes);
        } else {
            pages = new long[0][];
            allocated = 0;
            add(PostagePages.of(state, null), allocatedBytes);
            addRows(state, withRequests);
        }
    }

    /** Copies a total of ended threads. */
    void copy(ThreadSnapshot ended, boolean byPath) {
        delivers |= ended.delivers;
        if (ended.tree == null) {
            add(ended.pages, ended.allocated);
            if (ended.inRows != null) {
                add(ended.inRows.pages, 0);
            }
        } else {
            copy(ended.tree, ended.allocated, byPath);
        }
    }

    void copy(PostageTree from, long allocatedBytes, boolean byPath) {
        allocated = allocatedBytes;
        if (byPath) {
            paths.copy(from);
        } else {
            pages = CallTreeSnapshot.pages(from);
        }
    }

    /** How many array elements it has, or would have if its tree took the same memory. */
    long size() {
        long size = pages.length + paths.counts.length + (tree == null ? 0 : tree.number * ELEMENTS_PER_PATH);
        for (long[] page : pages) {
            size += page == null ? 0 : page.length;
        }
        return size;
    }

    /** The counters by class and slot. */
    public long[][] pages() {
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
        delivers |= ended.hasDelivered;
        if (ended.callTree == null) {
            add(PostagePages.of(ended, null), ended.bytesAtEnd);
            if (ended.endedInvocations != null || ended.currentInvocation != null) {
                inRows = inRows == null ? new ThreadSnapshot(name) : inRows;
                inRows.addRows(ended, true);
            }
        } else {
            add(ended.callTree, ended.bytesAtEnd);
        }
    }

    /** Adds the counters of a request's slice that has ended. */
    void add(PostageSlice ended) {
        if (ended.tree == null) {
            for (PostageSheet part : ended.sheet.parts()) {
                add(part.pages, ThreadCounts.VM_BYTES_UNKNOWN);
            }
        } else {
            add(ended.tree, ThreadCounts.VM_BYTES_UNKNOWN);
        }
    }

    private void add(PostageTree ended, long allocatedBytes) {
        tree = tree == null ? PostageTree.sum() : tree;
        tree.add(ended);
        addAllocated(allocatedBytes);
    }

    /** Adds what the thread has counted in tests and listeners, including those that it is still in. */
    private void addRows(PostageThread state, boolean withRequests) {
        if (state.endedInvocations != null) {
            add(state.endedInvocations.pages, 0);
        }
        PostageExecution setUp = state.setUp;
        if (setUp != null) {
            addRunning(state, setUp);
        }
        for (PostageExecution open = state.currentInvocation; open != null; open = open.around) {
            if (withRequests || (open instanceof PostageSlice slice && slice.isBackground())) {
                addRunning(state, open);
            }
        }
    }

    /** Adds the sheet of an invocation that a thread is in, if it has one. */
    public void addRunning(PostageThread state, PostageExecution open) {
        if (open.sheet != null) {
            for (PostageSheet part : open.sheet.parts()) {
                add(PostagePages.of(state, part), 0);
            }
        }
    }

    /** Of a total of ended threads, what they counted outside tests and requests. */
    public long[][] outsideRows() {
        return tree == null ? pages : CallTreeSnapshot.backgroundPages(tree);
    }

    /** Adds the pages. If memory runs out, nothing is added. */
    public void add(long[][] counts, long allocatedBytes) {
        makeRoom(counts);
        for (int i = 0; i < counts.length; i++) {
            // a running thread may open or close a page at any moment
            long[] more = counts[i];
            long[] sum = more == null || pages[i] == null ? NONE : pages[i];
            for (int k = 0; k < sum.length; k++) {
                sum[k] += more[k];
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
            long[] page = counts[i];
            if (page != null && pages[i] == null) {
                pages[i] = new long[page.length];
            }
        }
    }
}
