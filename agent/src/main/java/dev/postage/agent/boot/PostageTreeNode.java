package dev.postage.agent.boot;

/** A call path of one thread: a method, and the path by which it was called. */
public final class PostageTreeNode {
    /** The path without its last method; null for the one that every thread begins with. */
    public final PostageTreeNode caller;

    /** The number of the last method's class, or {@link PostageTree#LIMIT_REACHED}. */
    public final int classNumber;

    /** The first slot of the last method in the page of its class. */
    public final int method;

    /** What was counted on this path alone, a long for each slot of the method; before them the number of the path. */
    public final long[] counts;

    /** How many methods the path has. */
    final int depth;

    /** The next path with the same caller; they form a ring. */
    PostageTreeNode next;

    /** The path that went on from this one last. */
    PostageTreeNode recent;

    PostageTreeNode(PostageTreeNode caller, int classNumber, int method, long[] counts) {
        this.caller = caller;
        this.classNumber = classNumber;
        this.method = method;
        this.counts = counts;
        this.depth = caller == null ? 0 : caller.depth + 1;
    }
}
