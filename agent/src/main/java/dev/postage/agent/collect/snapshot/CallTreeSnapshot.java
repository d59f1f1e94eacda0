package dev.postage.agent.collect.snapshot;

import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.boot.PostagePathTracker;
import dev.postage.agent.boot.PostageTree;
import dev.postage.agent.boot.PostageTreeNode;
import java.util.Arrays;

/** A copy of one thread's call tree counters. Copying again reuses the array. */
public final class CallTreeSnapshot {
    /** Shared with the live tree: nodes never change, only their counters do. */
    public PostageTreeNode[] nodes = {};

    public int number;

    /** The counters of all nodes, one node after the other. */
    public long[] counts = {};

    /** By node number, whether the node can be left out; may be shorter than the tree. See {@code IdlePaths}. */
    public boolean[] idle = {};

    /** Copies the counters. Their thread may be running and add nodes at any moment. */
    void copy(PostageTree tree) {
        number = tree.number;
        nodes = tree.nodes;
        if (counts.length < number) {
            counts = new long[2 * number];
        }
        int length = 0;
        for (int i = 0; i < number; i++) {
            long[] slots = nodes[i].counts;
            if (length + slots.length > counts.length) {
                counts = Arrays.copyOf(counts, Math.max(2 * counts.length, length + slots.length));
            }
            // most have one counter, for which the call of arraycopy takes longer
            for (int k = 1; k < slots.length; k++) {
                counts[length++] = slots[k];
            }
        }
    }

    /** The totals of all paths, by class and slot, as a thread without a call tree has them. */
    long[][] pages() {
        long[][] pages = new long[0][];
        int place = 0;
        for (int i = 0; i < number; i++) {
            pages = added(pages, nodes[i], counts, place);
            place += nodes[i].counts.length - 1;
        }
        return pages;
    }

    /** The same totals for a live tree, without copying it first: start-up can leave a million paths. */
    public static long[][] pages(PostageTree tree) {
        int paths = tree.number;
        PostageTreeNode[] all = tree.nodes;
        long[][] pages = new long[0][];
        for (int i = 0; i < paths; i++) {
            pages = added(pages, all[i], all[i].counts, 1);
        }
        return pages;
    }

    /** The totals of a live tree's work outside tests and requests. If only those have paths, it is in the overflow paths. */
    public static long[][] backgroundPages(PostageTree tree) {
        if (!PostagePathTracker.startsAtRows) {
            return pages(tree);
        }
        int paths = tree.number;
        PostageTreeNode[] all = tree.nodes;
        long[][] pages = new long[0][];
        for (int i = 1; i < paths; i++) {
            if (all[i].caller.classNumber == PostageTree.LIMIT_REACHED) {
                pages = added(pages, all[i], all[i].counts, 1);
            }
        }
        return pages;
    }

    /** Adds one node's counters, which start at {@code from[place]}, and returns the pages, enlarged if necessary. */
    public static long[][] added(long[][] before, PostageTreeNode path, long[] from, int place) {
        int slots = path.counts.length - 1;
        if (slots == 0) {
            return before;
        }
        long[][] pages = path.classNumber < before.length ? before : Arrays.copyOf(before, 2 * path.classNumber + 1);
        long[] page = pages[path.classNumber];
        if (page == null) {
            page = new long[PostagePages.slots(path.classNumber)];
            pages[path.classNumber] = page;
        }
        // a path may have more slots than its method needs, all of them 0
        for (int k = 0; k < slots && path.method + k < page.length; k++) {
            page[path.method + k] += from[place + k];
        }
        return pages;
    }
}
