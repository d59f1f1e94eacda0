package dev.postage.agent.boot;

/**
 * Tracks which node of its {@link PostageTree} a thread is in, as methods are entered and left. Used by that thread only.
 *
 * <p>A call is counted in the {@linkplain PostageOverflowPaths overflow paths} if its path would be too long or the
 * {@linkplain PostagePathBudget budget} is used up, and so is everything it calls.
 */
public final class PostagePathTracker {
    /** The most methods on one path. Recursion can go deeper, and would cost memory for every level. */
    private static final int MAX_DEPTH = 3_000;

    /** The most methods and lines on such a short path. A loop in a pool's thread has about twelve. */
    private static final int LOOP_DEPTH = 20;

    /**
     * Whether paths start at tests and listeners, with everything else in the overflow paths; to be set before anything
     * is counted.
     */
    public static boolean startsAtRows;

    /**
     * Whether short paths are told apart even during the warm-up, because a consumer's loop is entered then and never again; to be set
     * before anything is counted.
     */
    public static boolean keepsLoops;

    /** The node of the method that is running. */
    PostageTreeNode current;

    /** The tree in which it moves. */
    public final PostageTree tree;

    private final PostageOverflowPaths overflow;

    /** How many overflow calls are on the stack, plus {@link #minOverflowDepth}. */
    private int overflowDepth;

    /** 1 while paths start at tests and listeners and the thread is in none; otherwise 0. */
    private int minOverflowDepth;

    /** The node from which the outermost overflow call was made. */
    private PostageTreeNode overflowCaller;

    /** Whether the thread has already had its {@linkplain #restartAtRoot restart}. */
    private boolean restarted;

    PostagePathTracker(PostageTree tree) {
        this.tree = tree;
        this.overflow = new PostageOverflowPaths(tree);
        current = tree.nodes[0];
        if (startsAtRows) {
            overflowCaller = current;
            minOverflowDepth = 1;
            overflowDepth = 1;
        }
    }

    /** Called when the thread enters its outermost test or listener, whose paths start at the root. */
    public void beginsRow(PostageExecution execution) {
        execution.path = current;
        execution.overflowDepth = overflowDepth;
        current = tree.nodes[0];
        minOverflowDepth = 0;
        overflowDepth = 0;
    }

    /** The class with which all paths begin while a method of this class runs, if it is entered next. Overflow paths aside. */
    public int firstClass(int classNumber) {
        int first = classNumber;
        for (PostageTreeNode node = current; node.caller != null; node = node.caller) {
            first = node.classNumber;
        }
        return first;
    }

    /** Called when the thread leaves that test or listener. */
    public void endsRow(PostageExecution execution) {
        current = execution.path;
        overflowCaller = tree.nodes[0];
        minOverflowDepth = 1;
        overflowDepth = execution.overflowDepth;
    }

    /** Adds the paths of a slice that has ended below the running method, or at the root if that has no path of its own. */
    public void adopt(PostageTree slice) {
        int before = tree.number;
        PostageTreeNode[] targets = new PostageTreeNode[slice.number];
        targets[0] = overflowDepth > 0 ? overflowCaller : current;
        for (int i = 1; i < targets.length; i++) {
            PostageTreeNode path = slice.nodes[i];
            if (path.counts[0] < 0) {
                addToOverflow(path);
            } else if (path.classNumber != PostageTree.LIMIT_REACHED) {
                targets[i] = tree.path(
                        targets[PostageTree.numberOf(path.caller)],
                        path.classNumber,
                        path.method,
                        path.counts.length - 1);
                PostageTree.add(path.counts, targets[i].counts);
            }
        }
        tree.reserved += tree.number - before;
        PostagePathBudget.change(tree.number - before - slice.reserved);
    }

    /** Adds the counts of a slice that has ended to the overflow paths. */
    public void adoptWithoutPaths(PostageTree slice) {
        for (int i = 1; i < slice.number; i++) {
            if (slice.nodes[i].classNumber != PostageTree.LIMIT_REACHED) {
                addToOverflow(slice.nodes[i]);
            }
        }
        PostagePathBudget.change(-slice.reserved);
    }

    private void addToOverflow(PostageTreeNode path) {
        PostageTree.add(path.counts, overflow.node(path.classNumber, path.method, path.counts.length - 1).counts);
    }

    /** Returns the node for a method that the current one calls. This is the slow path of {@link PostagePaths#enter}. */
    PostageTreeNode callee(int classNumber, int method, int slots) {
        if (overflowDepth > 0 && !restartAtRoot()) {
            return overflowCallee(classNumber, method, slots);
        }
        PostageTreeNode callee = PostageTree.find(current, classNumber, method);
        if (callee == null) {
            if (current.depth >= MAX_DEPTH || !tree.reserve(mayBeLoop())) {
                return overflowCallee(classNumber, method, slots);
            }
            callee = tree.add(current, classNumber, method, slots);
        }
        current.recent = callee;
        return callee;
    }

    private boolean mayBeLoop() {
        return keepsLoops && current.depth < LOOP_DEPTH;
    }

    /**
     * A thread that exceeded the limits during startup may never return from the methods it was in when deliveries
     * began. So, once, the calls that it makes from there start new paths at the root.
     */
    private boolean restartAtRoot() {
        if (!PostagePathBudget.delivering || restarted || startsAtRows) {
            return false;
        }
        restarted = true;
        overflowDepth = 0;
        current = tree.nodes[0];
        return true;
    }

    private PostageTreeNode overflowCallee(int classNumber, int method, int slots) {
        PostageTreeNode callee = overflow.node(classNumber, method, slots);
        if (overflowDepth == 0) {
            overflowCaller = current;
        }
        overflowDepth++;
        return callee;
    }

    /**
     * Returns the counters for a type that a method allocates, or for an {@linkplain PostageItems item} that it counts. They are a
     * leaf below the method.
     *
     * @param counts the method's counters
     * @param number the class number of the type or item
     */
    long[] leafCounters(long[] counts, int number) {
        int slots = PostagePages.slots(number);
        PostageTreeNode method = current.counts == counts ? current : counts[0] < 0 ? null : tree.nodeOf(counts);
        if (method == null || counts[0] < 0) {
            return overflow.node(number, 0, slots).counts;
        }
        PostageTreeNode leaf = PostageTree.find(method, number, 0);
        if (leaf == null) {
            leaf = tree.reserve(false) ? tree.add(method, number, 0, slots) : overflow.node(number, 0, slots);
        }
        return leaf.counts;
    }

    /** Handles the end of an overflow call, or of a method whose callees were unwound without calling {@code leave}. */
    void returned(long[] counts) {
        if (counts[0] < 0) {
            if (overflowDepth > minOverflowDepth && --overflowDepth == 0) {
                current = overflowCaller;
            }
            return;
        }
        PostageTreeNode ended = tree.nodeOf(counts);
        if (ended != null) {
            overflowDepth = minOverflowDepth;
            current = ended.caller;
        }
    }

    /** Moves back to a method that has caught an exception, since everything it called has ended. */
    void caught(long[] counts) {
        PostageTreeNode catcher = counts[0] < 0 ? null : tree.nodeOf(counts);
        if (catcher != null) {
            overflowDepth = minOverflowDepth;
            current = catcher;
        }
    }
}
