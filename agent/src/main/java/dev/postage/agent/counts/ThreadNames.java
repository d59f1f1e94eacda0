package dev.postage.agent.counts;

/** Marks the entries of a snapshot that are only a part of a thread. */
public final class ThreadNames {
    /** Follows the name of a thread, for what it ran outside the methods named by {@code inside} and their tasks. */
    public static final String OUTSIDE = " (outside)";

    private ThreadNames() {}
}
