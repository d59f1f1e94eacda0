package dev.postage.agent.boot;

/**
 * A call tree with counters in each node: that of one thread, or the sum of several. Only one thread writes to it.
 * Snapshots read it without locking, which is exact as long as that thread is idle.
 *
 * @see PostagePathTracker
 */
public final class PostageTree {
    /** The class number of the node whose children are the {@linkplain PostageOverflowPaths overflow paths}. */
    public static final int LIMIT_REACHED = -1;

    /** Whether threads count by call path; to be set before anything is counted. */
    public static boolean on;

    /**
     * How many deliveries end before calls get paths of their own; to be set before anything is counted. Until then, everything
     * is counted in the overflow paths.
     */
    public static long warmUp;

    /** Size of a {@link PostageTreeNode} in bytes, without its counters. */
    public static long nodeBytes;

    /** Size in bytes of the {@link #parts} that each thread needs. */
    public static long treeBytes;

    /** The nodes, each after its parent; the root is the first. Only the first {@link #number} elements are used. */
    public PostageTreeNode[] nodes = new PostageTreeNode[32];

    /** The number of nodes. */
    public volatile int number;

    /** How many of the nodes were taken from the {@link PostagePathBudget}. */
    int reserved;

    /** The thread whose agent overhead includes this tree's memory; null for a sum. */
    private final PostageThread owner;

    /** Finds the overflow paths of a sum, which are too many to search one by one. Null until it has any. */
    private PostageOverflowPaths overflow;

    PostageTree(PostageThread owner) {
        this.owner = owner;
        chargeToAgent(treeBytes + PostageLayout.arrayBytes(nodes.length, 1));
        add(null, 0, 0, 0);
    }

    /** Ends any warm-up, however many deliveries have ended. */
    public static void endWarmUp() {
        PostagePathBudget.delivered(warmUp);
    }

    /** Returns an empty tree to which others can be added. */
    public static PostageTree sum() {
        return new PostageTree(null);
    }

    /** Returns a sample of each object that a thread needs for counting by path, other than nodes and arrays. */
    public static Object[] parts() {
        PostageTree tree = sum();
        return new Object[] {tree, new PostagePathTracker(tree), new PostageOverflowPaths(tree)};
    }

    /** Returns the index of a node in the {@link #nodes} of its tree. */
    public static int numberOf(PostageTreeNode path) {
        long number = path.counts[0];
        return (int) (number < 0 ? -number : number);
    }

    /** Adds the tree of a thread that has ended. If memory runs out, no counter has changed. */
    public void add(PostageTree ended) {
        int before = number;
        PostageTreeNode[] targets = new PostageTreeNode[ended.number];
        targets[0] = nodes[0];
        for (int i = 1; i < targets.length; i++) {
            PostageTreeNode path = ended.nodes[i];
            PostageTreeNode caller = targets[numberOf(path.caller)];
            targets[i] = path(caller, path.classNumber, path.method, path.counts.length - 1);
        }
        for (int i = 1; i < targets.length; i++) {
            add(ended.nodes[i].counts, targets[i].counts);
        }
        PostagePathBudget.change(number - before - ended.reserved);
    }

    static void add(long[] more, long[] counts) {
        for (int k = 1; k < more.length; k++) {
            counts[k] += more[k];
        }
    }

    /** Returns the child of a node for a method, adding it if necessary. Ignores the budget, so it is for sums only. */
    public PostageTreeNode path(PostageTreeNode from, int classNumber, int method, int slots) {
        if (from.classNumber == LIMIT_REACHED) {
            overflow = overflow == null ? new PostageOverflowPaths(this, from) : overflow;
            return overflow.node(classNumber, method, slots);
        }
        PostageTreeNode existing = find(from, classNumber, method);
        return existing == null ? add(from, classNumber, method, slots) : existing;
    }

    /**
     * Returns the child of a node for a method, or null. The search starts at the most recent child, because methods
     * tend to be called in the same order as before.
     */
    static PostageTreeNode find(PostageTreeNode caller, int classNumber, int method) {
        PostageTreeNode last = caller.recent;
        if (last == null) {
            return null;
        }
        PostageTreeNode callee = last;
        do {
            if (callee.method == method && callee.classNumber == classNumber) {
                return callee;
            }
            callee = callee.next;
        } while (callee != last);
        return null;
    }

    /**
     * Returns the node with these counters, which must not be those of an overflow path. The result is null if they
     * belong to another tree, as they do in a method that was entered before counting began.
     */
    PostageTreeNode nodeOf(long[] counts) {
        PostageTreeNode found = counts[0] < number ? nodes[(int) counts[0]] : null;
        return found != null && found.counts == counts ? found : null;
    }

    /**
     * Takes one node from the budget; returns false if that is used up.
     *
     * @param evenInWarmUp whether it is needed before the warm-up has ended
     */
    boolean reserve(boolean evenInWarmUp) {
        boolean granted = (evenInWarmUp || !PostagePathBudget.isWarmingUp()) && PostagePathBudget.change(1);
        reserved += granted ? 1 : 0;
        return granted;
    }

    /** Adds a child to a node, or the root if {@code caller} is null. */
    PostageTreeNode add(PostageTreeNode caller, int classNumber, int method, int slots) {
        int index = number;
        if (index == nodes.length) {
            PostageTreeNode[] larger = new PostageTreeNode[index * 2];
            System.arraycopy(nodes, 0, larger, 0, index);
            chargeToAgent(PostageLayout.arrayBytes(larger.length, 1));
            nodes = larger;
        }
        PostageTreeNode callee = new PostageTreeNode(caller, classNumber, method, new long[slots + 1]);
        chargeToAgent(nodeBytes + PostageLayout.arrayBytes(slots + 1, 11));
        // no calls from here on: a stack overflow would leave the node half linked
        callee.counts[0] = index;
        callee.next = callee;
        if (caller != null) {
            if (caller.recent != null) {
                callee.next = caller.recent.next;
                caller.recent.next = callee;
            }
            caller.recent = callee;
        }
        nodes[index] = callee;
        number = index + 1;
        return callee;
    }

    /** Records memory that was allocated for this tree, so that it is not attributed to the program. */
    void chargeToAgent(long bytes) {
        if (owner != null) {
            owner.agentBytes += bytes;
        }
    }
}
