package dev.postage.agent.collect.rows;

import dev.postage.agent.collect.totals.InvocationCost;

/**
 * One invocation of a test or listener that is a Kotlin suspend function. Its cost is the sum of its slices, the
 * stretches between suspensions. Thread-safe.
 */
public final class SuspendedInvocation {
    /** Null unless it is a test whose tasks are followed. */
    public final TestRun test;

    private final InvocationStatistics statistics;
    private InvocationCost cost;
    private int running;
    private boolean completed;
    private boolean thrown;
    private boolean reported;

    public SuspendedInvocation(InvocationStatistics statistics, TestRun test) {
        this.test = test;
        this.statistics = statistics;
        this.cost = InvocationCost.zero(statistics.width());
    }

    public InvocationStatistics statistics() {
        return statistics;
    }

    public synchronized void sliceBegins() {
        running++;
    }

    /** Adds a slice's cost, and returns whether that was the end of the run. */
    public synchronized boolean sliceEnds(InvocationCost slice) {
        cost = cost.plus(slice);
        running--;
        return reportIfOver();
    }

    /**
     * The function has its result. Returns whether that was the end of the run: the thread on which it suspended may not have
     * finished its slice yet.
     */
    public synchronized boolean completes(boolean byException) {
        completed = true;
        thrown = byException;
        return reportIfOver();
    }

    private boolean reportIfOver() {
        if (completed && running == 0) {
            report();
        }
        return reported;
    }

    /** Adds the run to its test or listener, unless that has been done. */
    public synchronized void report() {
        if (!reported) {
            reported = true;
            if (test == null) {
                statistics.add(cost, thrown);
            } else {
                test.finish(cost, thrown);
            }
        }
    }
}
