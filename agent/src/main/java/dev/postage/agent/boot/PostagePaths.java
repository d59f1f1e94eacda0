package dev.postage.agent.boot;

/**
 * What instrumented code calls where counters are kept by call path, through {@link PostageCounters}. A method gets its
 * counters when it is entered, and hands them over whenever something is to be counted or the thread's way has changed.
 */
final class PostagePaths {
    /** Takes what is counted while the agent works; nobody reads it. The first place stays 0 and tells it apart. */
    private static long[] unread = new long[64];

    private PostagePaths() {}

    static long[] enter(PostageThread state, int classNumber, int method, int slots) {
        PostageTree tree = state.tree;
        if (tree == null) {
            return unread(slots);
        }
        PostageTreeNode callee = tree.current.recent;
        if (callee == null || callee.method != method || callee.classNumber != classNumber) {
            callee = tree.called(classNumber, method, slots);
        }
        tree.current = callee;
        return callee.counts;
    }

    private static long[] unread(int slots) {
        long[] counts = unread;
        if (slots >= counts.length) {
            counts = new long[slots * 2];
            unread = counts;
        }
        return counts;
    }

    /** The method with these counters ends, by return or by exception. */
    static void leave(long[] counts) {
        if (counts[0] == 0) {
            return;
        }
        PostageTree tree = PostageThreads.current().tree;
        if (tree == null) {
            return;
        }
        PostageTreeNode callee = tree.current;
        if (callee.counts == counts && counts[0] > 0) {
            tree.current = callee.caller;
        } else {
            tree.returned(counts);
        }
    }

    /** The method with these counters has caught an exception and goes on. */
    static void caught(long[] counts) {
        PostageTree tree = counts[0] == 0 ? null : PostageThreads.current().tree;
        if (tree != null && tree.current.counts != counts) {
            tree.caught(counts);
        }
    }

    /** Counts one object or array whose class only the run knows, for the method and for the class below it. */
    static void instance(Object made, long[] counts, int slot) {
        if (made == null || counts[0] == 0) {
            return;
        }
        PostageTree tree = PostageThreads.current().tree;
        if (tree == null) {
            return;
        }
        PostageType type = PostageTypes.of(made);
        long bytes = type.bytesOf(made);
        counts[slot]++;
        counts[slot + 1] += bytes;
        long[] below = tree.made(counts, type.number);
        below[1]++;
        below[2] += bytes;
    }

    /** Counts a new array made by reflection with all the arrays in it. */
    static void instances(Object made, long[] counts, int slot) {
        instance(made, counts, slot);
        if (made instanceof Object[] parts) {
            for (int i = 0; i < parts.length; i++) {
                instances(parts[i], counts, slot);
            }
        }
    }

    /** Counts one object or array whose class is known. */
    static void object(Object made, long[] counts, int slot) {
        if (made != null) {
            counts[slot]++;
            counts[slot + 1] += PostageCounters.size(made);
        }
    }

    /** The same unless it is one that was there before. */
    static void objectUnless(Object made, Object given, long[] counts, int slot) {
        if (made != given) {
            object(made, counts, slot);
        }
    }

    /** Counts a new array of several dimensions with all the arrays in it. */
    static void arrays(Object made, long[] counts, int slot) {
        object(made, counts, slot);
        if (made instanceof Object[] parts) {
            for (int i = 0; i < parts.length; i++) {
                arrays(parts[i], counts, slot);
            }
        }
    }

    /** Counts what a call of {@code clone} is about to allocate, unless a class of the program overrides it and counts itself. */
    static void cloning(Object original, Class<?> from, long[] counts, int slot) {
        if (PostageCounters.clones(original, from)) {
            instance(original, counts, slot);
        }
    }

    /** The same for code that has no constants for classes. */
    static void cloning(Object original, String from, long[] counts, int slot) {
        Class<?> found = PostageCounters.classOf(original, from);
        if (found != null) {
            cloning(original, found, counts, slot);
        }
    }
}
