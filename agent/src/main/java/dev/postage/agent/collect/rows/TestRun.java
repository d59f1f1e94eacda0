package dev.postage.agent.collect.rows;

import dev.postage.agent.boot.PostageTest;
import dev.postage.agent.collect.totals.InvocationCost;

/** Adds up the work that one run of a test has handed over. It waits here until the run ends, because a skipped run has no cost. Thread-safe. */
public final class TestRun extends PostageTest {

    public final InvocationStatistics statistics;

    /** The test that has called this one, or null. */
    private final TestRun caller;

    private InvocationCost waiting;
    private volatile boolean thrown;

    /** Its totals on all threads; null until it has been added to its row. */
    private RunTotals totals;

    public TestRun(InvocationStatistics statistics, TestRun caller, boolean suspends) {
        super(!suspends);
        this.statistics = statistics;
        this.caller = caller;
    }

    /** Adds work that another thread has done, even after the run has ended. */
    public synchronized void add(InvocationCost cost) {
        if (totals != null) {
            statistics.handedOver.grow(totals, cost);
        } else {
            waiting = waiting == null ? cost : waiting.plus(cost);
        }
        if (caller != null) {
            caller.add(cost);
        }
    }

    /** Ends the run with the cost of its own thread, unless it has ended. */
    public synchronized void finish(InvocationCost own, boolean byException) {
        if (isFinished()) {
            return;
        }
        markFinished();
        thrown = byException;
        totals = statistics.handedOver.add(own, statistics.add(own, byException), handedOver);
        if (waiting != null) {
            statistics.handedOver.grow(totals, waiting);
            waiting = null;
        }
    }

    /** Ends the run without counting it. */
    public void skip() {
        markFinished();
    }

    /** A test that has timed out keeps its work, however long that takes. */
    @Override
    protected boolean isExpired() {
        return !thrown && super.isExpired();
    }

    public boolean threw() {
        return thrown;
    }
}
