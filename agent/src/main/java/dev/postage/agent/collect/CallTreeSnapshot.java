package dev.postage.agent.collect;

import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.boot.PostageTree;
import dev.postage.agent.boot.PostageTreeNode;
import java.util.Arrays;

/** A copy of one thread's counters by call path; it can be taken again into the same array. */
final class CallTreeSnapshot {
    /** The paths themselves never change, only their counters do. */
    PostageTreeNode[] nodes = {};

    int number;

    /** The counters of one path after those of another. */
    long[] counts = {};

    /** Which of the first paths need not be written, by their numbers; see {@link IdlePaths}. */
    boolean[] idle = {};

    /** Copies the counters as they are now. Their thread may run, and add paths at any moment. */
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

    /** The sums over all paths, by class and slot as a thread has them whose counters are not kept by path. */
    long[][] pages() {
        long[][] pages = new long[0][];
        int place = 0;
        for (int i = 0; i < number; i++) {
            pages = added(pages, nodes[i], counts, place);
            place += nodes[i].counts.length - 1;
        }
        return pages;
    }

    /** The same of counters as they are now, in one pass and without a copy: a start leaves up to a million paths. */
    static long[][] pages(PostageTree tree) {
        int paths = tree.number;
        PostageTreeNode[] all = tree.nodes;
        long[][] pages = new long[0][];
        for (int i = 0; i < paths; i++) {
            pages = added(pages, all[i], all[i].counts, 1);
        }
        return pages;
    }

    /** Adds the counters of a path, which begin at a place; gives the same pages, or more of them. */
    private static long[][] added(long[][] before, PostageTreeNode path, long[] from, int place) {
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
