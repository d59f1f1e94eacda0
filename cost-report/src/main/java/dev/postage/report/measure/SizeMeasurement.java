package dev.postage.report.measure;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.cost.SizeCosts;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.runner.ScenarioRunner;
import dev.postage.report.measure.runner.ScenarioRunner.Start;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Coverage;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.Tally;
import dev.postage.report.runs.UncountedReach;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Measures a program at its smaller sizes. With a delivery point, each takes one JVM, whose first half is a warm-up. Without
 * one it takes the difference of two, because the startup may depend on the size too.
 *
 * @param plan has several sizes
 * @param largest the runs that were made at the largest size
 */
record SizeMeasurement(ScenarioRunner runner, ScenarioPlan plan, RunSet largest, Listener listener) {
    private static final long FEW = RunBudget.FEW;

    SizeCosts costs() throws LaunchException, InterruptedException {
        SortedMap<Long, Cost> costs = new TreeMap<>();
        for (long size : plan.sizes().values()) {
            NotifyingRunner runs = new NotifyingRunner(runner, plan.atSize(size), listener);
            costs.put(size, runs.withOneDate(() -> measure(runs)));
        }
        return SizeCosts.of(costs, plan.sizes().predicted());
    }

    private Cost measure(NotifyingRunner runs) throws LaunchException, InterruptedException {
        long size = runs.plan().sizes().largest();
        try {
            return size == plan.sizes().largest() ? atLargestSize() : complete(atSmallerSize(runs), size);
        } catch (RunException e) {
            throw new LaunchException("at size " + size + ": " + e.getMessage());
        }
    }

    /**
     * The cost at the largest size. It is read in the same way as the others, so that a difference in method cannot
     * pass for growth.
     */
    private Cost atLargestSize() throws RunException {
        return cost(secondHalf(largest.upper()).orElse(largest));
    }

    private Cost atSmallerSize(NotifyingRunner runs) throws LaunchException, RunException, InterruptedException {
        if (isSteadyEarly()) {
            Cost quick = cost(RunSet.within(runs.run(2 * FEW, Start.FRESH), List.of(FEW, 2 * FEW)));
            // it can take more small messages than large ones to warm up
            if (quick.repeatable() && UncountedReach.inSteadyCost(quick.runs()).isEmpty()) {
                return quick;
            }
        }
        Run full = runs.run(largest.upper().n(), Start.FRESH);
        Optional<RunSet> within = secondHalf(full);
        if (within.isPresent()) {
            return cost(within.get());
        }
        Run half = runs.run(largest.lower().n(), Start.FRESH);
        return cost(RunSet.of(List.of(half, full)));
    }

    /** Whether, at the largest size, the messages after the first few already had exactly the steady cost. */
    private boolean isSteadyEarly() {
        SortedMap<Long, Tally> marks = largest.upper().beginnings();
        if (!marks.containsKey(FEW) || largest.messages() <= FEW) {
            return false;
        }
        long later = largest.upper().n() - FEW;
        Counts early =
                largest.upper().measured().total().minus(marks.get(FEW).total()).exactPart();
        Counts steady = largest.steady().total().exactPart();
        return early.map(value -> value * largest.messages()).equals(steady.map(value -> value * later));
    }

    /** The steady messages within a full run. Unless N is a power of ten, the agent reads its counters one message earlier. */
    private Optional<RunSet> secondHalf(Run run) throws RunException {
        long half = largest.lower().n();
        if (run.beginnings().containsKey(half)) {
            return Optional.of(RunSet.within(run, List.of(half, run.n())));
        }
        if (!run.beginnings().keySet().containsAll(List.of(half - 1, run.n() - 1))) {
            return Optional.empty();
        }
        List<Run> parts =
                RunSet.within(run, List.of(half - 1, run.n() - 1, run.n())).runs();
        return Optional.of(RunSet.of(parts.subList(0, 2)));
    }

    /** The verdict only knows of the classes that could not be counted at the largest size. */
    private Cost complete(Cost smaller, long size) throws LaunchException {
        List<Coverage.Uncounted> failed = UncountedReach.inSteadyCost(smaller.runs());
        if (!failed.isEmpty() && UncountedReach.inSteadyCost(largest).isEmpty()) {
            throw new LaunchException(
                    "the messages of size " + size + " ran " + failed.getFirst().className()
                            + ", which could not be counted. Exclude that class, or leave out this size");
        }
        return smaller;
    }

    /** A cost that is expected to vary is always the plain difference, and never that of another range of messages. */
    private Cost cost(RunSet runs) {
        return Cost.of(Scenario.of(plan.name(), Expectation.VARIES), List.of(runs), Owners.standard());
    }
}
