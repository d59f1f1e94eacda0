package dev.postage.report.measure;

import dev.postage.report.cost.Expectation;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.runner.ScenarioRunner.Start;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Run;
import java.util.List;
import java.util.Optional;

/**
 * Applies the {@link RunBudget} to benchmarks. An operation may take a nanosecond or a second, so each has its own N,
 * which a baseline keeps.
 *
 * <p>Unlike tests, benchmarks never share a JVM. One of their own starts quickly, and a shared one could not confirm
 * the benchmarks that a change has reached.
 */
final class BenchmarkRuns {
    private static final long MOST = 1_000;

    private BenchmarkRuns() {}

    /**
     * The series with the N that suits a benchmark, if that is still open.
     *
     * @throws LaunchException if the short run fails that shows its cost
     */
    static RunSeries chosen(RunSeries requested, NotifyingRunner runs) throws LaunchException, InterruptedException {
        Optional<BenchmarkCase> benchmark = BenchmarkCase.of(runs.plan());
        if (benchmark.isEmpty() || !benchmark.get().choosesLength()) {
            return atOwnLength(requested, runs.plan(), requested.oneJvm());
        }
        Run trial = runs.run(RunBudget.FEWEST, Start.FRESH);
        // one JVM cannot show that the scheduler decides the counts
        RunSeries series = Spinning.isSuspect(trial) ? requested.withConfirmation() : requested;
        return at(series, lengthAfter(trial, benchmark.get()), series.oneJvm());
    }

    /**
     * A benchmark's own N; empty if the user has chosen one.
     *
     * @throws LaunchException if the short run fails that shows its cost
     */
    static Optional<Long> length(BenchmarkCase benchmark, RunCheck.Trial trial)
            throws LaunchException, InterruptedException {
        return benchmark.choosesLength()
                ? Optional.of(lengthAfter(trial.run(RunBudget.FEWEST), benchmark))
                : benchmark.length();
    }

    /** The series with the N of a benchmark's baseline, if it has one. One JVM is then enough, since several agreed when it was saved. */
    static RunSeries following(RunSeries requested, PlannedScenario planned) {
        boolean oneJvm = planned.scenario().expectation() == Expectation.OPEN
                && !requested.confirmed()
                && !requested.prove()
                && requested.measurements() == 1;
        return atOwnLength(requested, planned.plan(), oneJvm);
    }

    /** How many runs it takes to choose N. */
    static int trials(ScenarioPlan plan) {
        return BenchmarkCase.of(plan).filter(BenchmarkCase::choosesLength).isPresent() ? 1 : 0;
    }

    private static RunSeries atOwnLength(RunSeries series, ScenarioPlan plan, boolean oneJvm) {
        Optional<Long> length = BenchmarkCase.of(plan).flatMap(BenchmarkCase::length);
        return length.isPresent() ? at(series, length.get(), oneJvm) : series;
    }

    private static RunSeries at(RunSeries series, long length, boolean oneJvm) {
        return series.at(List.of(1L, length, 2 * length), oneJvm);
    }

    /** The first operation also loads classes, so the second decides. A batch's uncounted set-up may be slow. */
    private static long lengthAfter(Run trial, BenchmarkCase benchmark) {
        Counts second =
                trial.measured().total().minus(trial.beginnings().get(1L).total());
        return RunBudget.lengthOfBenchmark(RunBudget.effort(second), benchmark.runsInBatches() ? RunBudget.FEW : MOST);
    }
}
