package dev.postage.agent.collect.rows;

import dev.postage.agent.collect.totals.CodeUse;
import dev.postage.agent.collect.totals.InvocationCost;
import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.ProductionCounts;
import java.util.Optional;

/** The work that all runs of one test have handed to other threads. Thread-safe. */
public final class HandedOverCosts {

    /** Whether a failed run was still at work when the JVM exited. */
    public volatile boolean unfinished;

    private final Extremes extremes;
    private InvocationCost first;
    private InvocationCost later;
    private RunTotals firstRun;

    /** @param zero a cost of nothing */
    HandedOverCosts(InvocationCost zero) {
        extremes = new Extremes(zero.totals.length);
        first = zero;
        later = zero;
    }

    /** Adds a run with the cost of its own thread, and returns its totals, to be passed to {@link #grow}. */
    synchronized RunTotals add(InvocationCost own, boolean isFirst, boolean mayGrow) {
        if (isFirst) {
            firstRun = new RunTotals(own, 1);
            return firstRun;
        }
        RunTotals run = new RunTotals(own, 1);
        extremes.add(run, mayGrow);
        return run;
    }

    synchronized void grow(RunTotals run, InvocationCost cost) {
        if (run == firstRun) {
            first = first.plus(cost);
            return;
        }
        later = later.plus(cost);
        run.add(cost);
        extremes.grew(run);
    }

    /** Whether any of this work was in a metered method of the main code. */
    synchronized boolean ranMainCode() {
        return first.details.inclusive != CodeUse.NONE || later.details.inclusive != CodeUse.NONE;
    }

    /** The cost of the first run or of the later ones on all threads, given that of the row's own thread. */
    synchronized InvocationCost plus(InvocationCost own, boolean isFirst) {
        return own.plus(isFirst ? first : later);
    }

    /** The extremes on all threads, given those of the row's own thread. */
    synchronized Extremes extremes(Extremes own) {
        return firstRun == null ? own : extremes;
    }

    /** The scaffolding on all threads, given the costs and extremes of the row's own thread. */
    synchronized ProductionCounts.Scaffolding scaffolding(
            InvocationCost ownFirst, InvocationCost ownLater, Extremes own, CodeCountsBuilder code) {
        InvocationCost inFirst = ownFirst.scaffolding().plus(first.scaffolding());
        InvocationCost inLater = ownLater.scaffolding().plus(later.scaffolding());
        Extremes all = extremes(own);
        return new ProductionCounts.Scaffolding(
                inFirst.counts(),
                inLater.counts(),
                all.lowest(false),
                all.highest(false),
                code.details(inFirst.details, inLater.details).uses());
    }

    /** Empty if the work of no run was followed. */
    synchronized Optional<CodeCounts.HandedOver> counts(CodeCountsBuilder code) {
        return firstRun == null
                ? Optional.empty()
                : Optional.of(new CodeCounts.HandedOver(
                        first.counts(),
                        later.counts(),
                        extremes.lowest(true),
                        extremes.highest(true),
                        code.details(first.details, later.details),
                        unfinished));
    }
}
