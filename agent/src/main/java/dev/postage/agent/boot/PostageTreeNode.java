package dev.postage.agent.boot;

/** A node of a {@link PostageTree}, which stands for a method on one call path. */
public final class PostageTreeNode {
    /** The parent; null for the root. */
    public final PostageTreeNode caller;

    /** The number of the last method's class, or {@link PostageTree#LIMIT_REACHED}. */
    public final int classNumber;

    /** The first slot of the last method in the page of its class. */
    public final int method;

    /** The node's index in its tree, followed by the method's slots. They don't include callees. */
    public final long[] counts;

    /** How many methods the path has. */
    final int depth;

    /** The next sibling. Siblings form a ring. */
    PostageTreeNode next;

    /** The child that was entered most recently. */
    PostageTreeNode recent;

    PostageTreeNode(PostageTreeNode caller, int classNumber, int method, long[] counts) {
        this.caller = caller;
        this.classNumber = classNumber;
        this.method = method;
        this.counts = counts;
        this.depth = caller == null ? 0 : caller.depth + 1;
    }

    /** One of the children, or null. This and {@link #nextSibling} only hold while the tree's thread enters no method. */
    public PostageTreeNode firstChild() {
        return recent;
    }

    /** The next child of the same parent; null after the last. Not for the root. */
    public PostageTreeNode nextSibling() {
        return next == caller.recent ? null : next;
    }
}
