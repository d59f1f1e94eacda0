package dev.postage.agent.boot;

/**
 * The part of a call tree for calls that get no path of their own. It has one node per method, whoever the caller was,
 * so the tree's totals stay exact. These nodes are marked by a negative index in their counters.
 */
final class PostageOverflowPaths {
    private static final PostageTreeNode[] EMPTY = {};

    private final PostageTree tree;

    /** The parent of all overflow nodes; null until the first is added. */
    private PostageTreeNode parent;

    /** The same nodes in a hash table with linear probing: there may be thousands, called in any order. */
    private PostageTreeNode[] table = EMPTY;

    private int size;

    PostageOverflowPaths(PostageTree tree) {
        this.tree = tree;
    }

    /** @param parent has no children yet */
    PostageOverflowPaths(PostageTree tree, PostageTreeNode parent) {
        this.tree = tree;
        this.parent = parent;
    }

    /** Returns the node for a method, adding it if necessary. */
    PostageTreeNode node(int classNumber, int method, int slots) {
        PostageTreeNode node = table.length == 0 ? null : table[indexOf(table, classNumber, method)];
        return node == null ? add(classNumber, method, slots) : node;
    }

    private PostageTreeNode add(int classNumber, int method, int slots) {
        if (parent == null) {
            parent = tree.add(tree.nodes[0], PostageTree.LIMIT_REACHED, 0, 0);
        }
        PostageTreeNode node = tree.add(parent, classNumber, method, slots);
        node.counts[0] = -node.counts[0];
        if (++size * 2 > table.length) {
            grow();
        }
        table[indexOf(table, classNumber, method)] = node;
        return node;
    }

    private void grow() {
        PostageTreeNode[] larger = new PostageTreeNode[table.length == 0 ? 1024 : table.length * 2];
        tree.chargeToAgent(PostageLayout.arrayBytes(larger.length, 1));
        for (int i = 0; i < table.length; i++) {
            if (table[i] != null) {
                larger[indexOf(larger, table[i].classNumber, table[i].method)] = table[i];
            }
        }
        table = larger;
    }

    /** Returns the index of the method's node, or of the free element where it belongs. The length is a power of two. */
    private static int indexOf(PostageTreeNode[] table, int classNumber, int method) {
        int index = (classNumber * 0x9E3779B9 + method * 31) >>> 7 & table.length - 1;
        while (table[index] != null && (table[index].method != method || table[index].classNumber != classNumber)) {
            index = index + 1 & table.length - 1;
        }
        return index;
    }
}
