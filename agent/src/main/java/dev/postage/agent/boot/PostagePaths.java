package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;

/**
 * What instrumented methods call on entry and exit when counting by call path. A method gets the counters of its path
 * from {@link #enter} and passes them back to identify itself. Nothing here is inlined, because it would be compiled
 * again with every instrumented method.
 */
public final class PostagePaths {
    /** Absorbs what muted threads count. Its first element stays 0, which no path of a method has as its index. */
    private static long[] discarded = new long[64];

    private PostagePaths() {}

    /**
     * Moves the current thread to the path of a method that is being entered.
     *
     * @param method the method's first slot in the page of its class
     * @param slots how many slots the method needs
     * @return the counters of that path, with the method's slots starting at index 1
     */
    @DontInline
    public static long[] enter(int classNumber, int method, int slots) {
        PostageThread state = PostageThreads.current();
        PostagePathTracker paths = state.pathTracker;
        if (paths == null) {
            return discarded(slots);
        }
        PostageTreeNode callee = paths.current.recent;
        if (callee == null || callee.method != method || callee.classNumber != classNumber) {
            callee = paths.callee(classNumber, method, slots);
        }
        paths.current = callee;
        if (state.criticalSection != null) {
            state.criticalSection.entersPath(callee.counts);
        }
        return callee.counts;
    }

    /**
     * Moves the current thread from one site of a method that is split by line to another. This also ends any callees
     * that an exception has unwound.
     *
     * @param counts the counters of the site that is left
     * @return the counters of the other site
     */
    @DontInline
    public static long[] move(long[] counts, int classNumber, int site, int slots) {
        if (counts[0] == 0) {
            return counts;
        }
        leave(counts);
        return enter(classNumber, site, slots);
    }

    private static long[] discarded(int slots) {
        long[] counts = discarded;
        if (slots >= counts.length) {
            counts = new long[slots * 2];
            discarded = counts;
        }
        return counts;
    }

    /** Called when the method with these counters returns or throws. */
    @DontInline
    public static void leave(long[] counts) {
        if (counts[0] == 0) {
            return;
        }
        PostagePathTracker paths = PostageThreads.current().pathTracker;
        if (paths == null) {
            return;
        }
        PostageTreeNode callee = paths.current;
        if (callee.counts == counts && counts[0] > 0) {
            paths.current = callee.caller;
        } else {
            paths.returned(counts);
        }
    }

    /** Called when the method with these counters has caught an exception. */
    @DontInline
    public static void caught(long[] counts) {
        PostagePathTracker paths = counts[0] == 0 ? null : PostageThreads.current().pathTracker;
        if (paths != null && paths.current.counts != counts) {
            paths.caught(counts);
        }
    }
}
