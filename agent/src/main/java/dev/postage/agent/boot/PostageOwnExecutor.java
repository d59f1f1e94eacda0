package dev.postage.agent.boot;

/** An entry in one of the lists of {@link PostageOwnExecutors}. Entries are reused. */
final class PostageOwnExecutor {
    Object executor;

    /** For an executor on the stack, the depth of its method. */
    int depth;

    /** For an executor that waits for the thread, what ends the wait. */
    Object until;

    PostageOwnExecutor next;
}
