package dev.postage.agent.boot;

/**
 * The executors whose queued tasks one thread is going to run itself: those that it is running tasks for right now, and those that
 * wait for it. Both follow from what the thread itself did, never from the progress of another. Only that thread uses an instance.
 */
final class PostageOwnExecutors {
    /** A wait may never end, for example if its task is discarded, so the oldest ones are forgotten. */
    private static final int MOST_WAITING = 16;

    /** The executors that have a method on the stack, the innermost first. */
    private PostageOwnExecutor entered;

    /** The executors that wait, the newest first. */
    private PostageOwnExecutor waiting;

    private PostageOwnExecutor free;

    /** Whether the executor waits for the thread, or has a method on the stack at less than this depth. */
    boolean contains(Object executor, int depth) {
        for (PostageOwnExecutor entry = entered; entry != null; entry = entry.next) {
            if (entry.executor == executor && entry.depth < depth) {
                return true;
            }
        }
        return isWaiting(executor);
    }

    /** A method of the executor begins that accepts or runs tasks. */
    void enter(Object executor, int depth) {
        entered = entry(executor, entered);
        entered.depth = depth;
    }

    /** The method at this depth ends. Returns its executor, or null if it has none. */
    Object leave(int depth) {
        if (entered == null || entered.depth != depth) {
            return null;
        }
        Object executor = entered.executor;
        entered = release(entered);
        return executor;
    }

    /** The executor's tasks wait for the thread until {@link #endWaits} is called with the given object. */
    void beginWait(Object executor, Object until) {
        if (isWaiting(executor)) {
            return;
        }
        waiting = entry(executor, waiting);
        waiting.until = until;
        PostageOwnExecutor last = waiting;
        for (int kept = 1; kept < MOST_WAITING && last.next != null; kept++) {
            last = last.next;
        }
        if (last.next != null) {
            last.next = release(last.next);
        }
    }

    void endWaits(Object until) {
        while (waiting != null && waiting.until == until) {
            waiting = release(waiting);
        }
        for (PostageOwnExecutor entry = waiting; entry != null; entry = entry.next) {
            while (entry.next != null && entry.next.until == until) {
                entry.next = release(entry.next);
            }
        }
    }

    private boolean isWaiting(Object executor) {
        PostageOwnExecutor entry = waiting;
        while (entry != null && entry.executor != executor) {
            entry = entry.next;
        }
        return entry != null;
    }

    private PostageOwnExecutor entry(Object executor, PostageOwnExecutor next) {
        if (free == null) {
            // muted, so that the bytes count as the agent's
            PostageThread muted = PostageThreads.mute();
            try {
                free = new PostageOwnExecutor();
            } finally {
                PostageThreads.unmute(muted);
            }
        }
        PostageOwnExecutor entry = free;
        free = entry.next;
        entry.executor = executor;
        entry.next = next;
        return entry;
    }

    /** Returns the entry that followed. */
    private PostageOwnExecutor release(PostageOwnExecutor entry) {
        PostageOwnExecutor next = entry.next;
        entry.executor = null;
        entry.until = null;
        entry.next = free;
        free = entry;
        return next;
    }
}
