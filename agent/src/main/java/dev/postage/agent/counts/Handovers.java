package dev.postage.agent.counts;

/**
 * Work that the methods named by {@code inside} handed to other threads, where it was not counted. Only older files
 * have any.
 *
 * @param tasks tasks given to executors, pools and timers, and threads started
 * @param dispatches coroutines dispatched to other threads; their own code is counted, the dispatcher's work around it is not
 */
public record Handovers(long tasks, long dispatches) {
    /** Nothing was handed over. */
    public static final Handovers NONE = new Handovers(0, 0);

    /** How many more there are than in an earlier count; never negative. */
    public Handovers since(Handovers earlier) {
        return new Handovers(Math.max(0, tasks - earlier.tasks), Math.max(0, dispatches - earlier.dispatches));
    }

    /** Whether anything was handed over. */
    public boolean any() {
        return tasks != 0 || dispatches != 0;
    }
}
