package dev.postage.agent.collect.messages;

import dev.postage.agent.boot.PostageMessages;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageTree;
import java.util.Arrays;

/** Keeps only some of the steady messages in the call trees, by taking back what the others count. Thread-safe. */
public final class MessageSelection extends PostageMessages {
    private final long warmUp;
    private final long[] selected;
    private long messages;

    /** The counters of all call paths before the message under way; valid only if it is to be taken back. */
    private long[][][] saved = {};

    private PostageTree[] trees = {};
    private boolean takesBack;

    /**
     * @param warmUp how many messages come before the steady ones
     * @param selected the numbers of the messages to keep, from 1, in ascending order
     */
    public MessageSelection(long warmUp, long[] selected) {
        this.warmUp = warmUp;
        this.selected = selected.clone();
    }

    @Override
    protected synchronized void restart(long earlier) {
        messages = earlier;
        takesBack = false;
    }

    @Override
    protected synchronized void begin() {
        messages++;
        boolean wanted = messages <= warmUp || messages > 2 * warmUp || Arrays.binarySearch(selected, messages) >= 0;
        if (!wanted && !takesBack) {
            save();
        }
        takesBack = !wanted;
    }

    private void save() {
        PostageThread[] all = threads();
        trees = new PostageTree[all.length];
        saved = new long[all.length][][];
        for (int i = 0; i < all.length; i++) {
            trees[i] = all[i].callTree;
            saved[i] = new long[trees[i] == null ? 0 : trees[i].number][];
            for (int path = 0; path < saved[i].length; path++) {
                saved[i][path] = trees[i].nodes[path].counts.clone();
            }
        }
    }

    @Override
    protected synchronized void end() {
        for (int i = 0; takesBack && i < trees.length; i++) {
            for (int path = 0; trees[i] != null && path < trees[i].number; path++) {
                long[] counts = trees[i].nodes[path].counts;
                // the first slot identifies the path
                for (int slot = 1; slot < counts.length; slot++) {
                    counts[slot] = path < saved[i].length ? saved[i][path][slot] : 0;
                }
            }
        }
    }
}
