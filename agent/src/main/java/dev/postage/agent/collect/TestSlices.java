package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageExecution;
import dev.postage.agent.boot.PostageSlice;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.collect.rows.TestRun;
import dev.postage.agent.collect.snapshot.RequestThreads;
import dev.postage.agent.collect.totals.CodeUse;
import dev.postage.agent.collect.totals.CounterTotals;
import dev.postage.agent.collect.totals.InvocationCost;
import dev.postage.agent.collect.totals.SheetPool;
import dev.postage.agent.counts.ServiceCounts;
import java.util.List;

/**
 * Measures the slices that other threads run for tests. A slice may outlive its test, if only because a future completes before its
 * task returns. But once it is seen waiting, it may be a worker that will serve other tests, so the rest of it is background work.
 * Thread-safe; callers must be muted.
 */
final class TestSlices {

    private final CounterTotals sums;
    private final RequestThreads threads;

    /** How many slices have begun and have not been settled. */
    private int open;

    TestSlices(CounterTotals sums, RequestThreads threads) {
        this.sums = sums;
        this.threads = threads;
    }

    /** The current thread has begun a slice. */
    synchronized void begun() {
        open++;
    }

    synchronized boolean anyOpen() {
        return open > 0;
    }

    /** The current thread has stopped counting for a slice. Returns false if its counters are left for the caller, as background work. */
    boolean ended(PostageThread state, PostageSlice slice) {
        synchronized (slice) {
            if (!settle(slice)) {
                return false;
            }
        }
        if (slice.tree == null) {
            charge(slice, sums.drain(slice.sheet, SheetPool.inRows(state)));
        } else {
            charge(slice, sums.of(slice.tree, CounterTotals.ALL_CLASSES));
            threads.add(ServiceCounts.THREAD_PREFIX + ((TestRun) slice.test).statistics.name(), List.of(slice));
        }
        return true;
    }

    /** Charges the tests that have ended for their slices whose threads are waiting. */
    void settleWaiting() {
        if (!anyOpen()) {
            return;
        }
        for (PostageThread state : PostageThreads.all()) {
            for (PostageSlice slice = state.requestSlice; slice != null; slice = slice.interrupted) {
                if (slice.test != null
                        && slice.test.isFinished()
                        && (slice.isBackground() || isWaiting(state.thread))) {
                    cutOff(state, slice);
                }
            }
        }
    }

    private static boolean isWaiting(Thread thread) {
        Thread.State state = thread.getState();
        return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
    }

    /** The JVM exits. Charges the tests that have timed out for what their abandoned threads have done so far. */
    void settleAbandoned() {
        settleWaiting();
        for (PostageThread state : PostageThreads.all()) {
            for (PostageExecution each = state.currentInvocation; each != null; each = each.around) {
                if (each.test instanceof TestRun run && chargeAbandoned(state, each, run)) {
                    run.statistics.handedOver.unfinished = true;
                } else if (each instanceof PostageSlice slice && (slice.test != null || slice.isBackground())) {
                    sums.background.adopt(slice, CodeUse.NONE);
                }
            }
        }
    }

    private boolean chargeAbandoned(PostageThread state, PostageExecution execution, TestRun run) {
        if (execution instanceof PostageSlice slice) {
            return run.threw() && cutOff(state, slice);
        }
        if (execution.call != null || run.isFinished() || calledExit(state.thread)) {
            return false;
        }
        // JUnit 4 and TestNG run the test method itself on the thread that they abandon
        run.add(soFar(state, execution));
        run.finish(InvocationCost.zero(sums.width()), true);
        return true;
    }

    private static boolean calledExit(Thread thread) {
        for (StackTraceElement frame : thread.getStackTrace()) {
            if (frame.getClassName().equals("java.lang.Shutdown")) {
                return true;
            }
        }
        return false;
    }

    /** Charges for a slice that another thread is still in, and returns whether there was anything to charge. */
    private boolean cutOff(PostageThread state, PostageSlice slice) {
        synchronized (slice) {
            boolean owned = settle(slice);
            if (owned) {
                InvocationCost cost = soFar(state, slice);
                charge(slice, cost);
                sums.background.adopt(slice, cost.details.inclusive);
            }
            slice.disowned = true;
            return owned;
        }
    }

    /** Returns whether the test is now to be charged. The caller holds the slice's monitor. */
    private boolean settle(PostageSlice slice) {
        if (slice.settled) {
            return false;
        }
        slice.settled = true;
        synchronized (this) {
            open--;
        }
        return !slice.isBackground();
    }

    private InvocationCost soFar(PostageThread state, PostageExecution execution) {
        if (execution.sheet != null) {
            return sums.soFar(state, execution.sheet);
        }
        return execution instanceof PostageSlice slice
                ? sums.ofRunning(slice.tree, CounterTotals.ALL_CLASSES)
                : sums.ofRunning(state.pathTracker.tree, execution.firstClass)
                        .minus((InvocationCost) execution.counted);
    }

    /** A test or listener has ended. If it ran in a test's slice, it is not part of that. */
    static void leaveOut(PostageExecution ended, InvocationCost cost) {
        if (!ended.separate && ended.around instanceof PostageSlice slice && slice.test != null) {
            slice.inOtherRows = slice.inOtherRows instanceof InvocationCost earlier ? earlier.plus(cost) : cost;
        }
    }

    private static void charge(PostageSlice slice, InvocationCost counted) {
        InvocationCost cost = slice.inOtherRows instanceof InvocationCost others ? counted.minus(others) : counted;
        ((TestRun) slice.test).add(InvocationCosts.observed(slice, cost, false));
    }
}
