package dev.postage.report.measure;

import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.MetricType;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.runner.ScenarioRunner.Start;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Run;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the runs of a benchmark. An operation may take a nanosecond or a second, so each benchmark has its own N. The counts decide
 * it, never the clock, and a baseline keeps it.
 */
public final class BenchmarkRuns {
    /** The instructions that N operations may take. About so many are counted in the time that a measured JVM needs to start. */
    private static final long BUDGET = 50_000_000;

    /** The agent reads its counters at powers of ten, so with a smaller N one JVM cannot check itself. */
    private static final long FEW = 10;

    /** If {@link #FEW} operations take more instructions than this, the further JVMs of a smaller N are quicker. */
    private static final long BUDGET_FOR_FEW = 250_000_000;

    private static final long FEWEST = 2;

    /** A sleep passes in real time, in which about so many instructions could be counted. */
    private static final long INSTRUCTIONS_PER_MICROSECOND = 100;

    /** Clearing or copying memory takes no instructions, but time. */
    private static final long BYTES_PER_INSTRUCTION = 8;

    private BenchmarkRuns() {}

    /**
     * The N for a flame graph of a scenario. For a benchmark that takes a short run.
     *
     * @param usual the N of any other scenario
     * @throws LaunchException if that run fails
     */
    public static long length(Engine engine, ScenarioPlan plan, long usual, Listener listener)
            throws LaunchException, InterruptedException {
        Optional<BenchmarkCase> benchmark = BenchmarkCase.of(plan);
        return benchmark.filter(BenchmarkCase::choosesLength).isPresent()
                ? lengthAfter(engine.trial(plan, FEWEST, listener), benchmark.get())
                : benchmark.flatMap(BenchmarkCase::length).orElse(usual);
    }

    /**
     * The series with the N that suits a benchmark, if that is still open.
     *
     * @throws LaunchException if the short run fails that shows its cost
     */
    static RunSeries chosen(RunSeries requested, NotifyingRunner runs) throws LaunchException, InterruptedException {
        Optional<BenchmarkCase> open = BenchmarkCase.of(runs.plan()).filter(BenchmarkCase::choosesLength);
        return open.isPresent()
                ? at(requested, lengthAfter(runs.run(FEWEST, Start.FRESH), open.get()), requested.oneJvm())
                : requested;
    }

    /** The series with the N of a benchmark's baseline, if it has one. One JVM is then enough, since several agreed when it was saved. */
    static RunSeries following(RunSeries requested, PlannedScenario planned) {
        boolean oneJvm = planned.scenario().expectation() == Expectation.OPEN
                && !requested.confirmed()
                && !requested.prove()
                && requested.measurements() == 1;
        return BenchmarkCase.of(planned.plan())
                .flatMap(BenchmarkCase::length)
                .map(length -> at(requested, length, oneJvm))
                .orElse(requested);
    }

    /** How many runs it takes to choose N. */
    static int trials(ScenarioPlan plan) {
        return BenchmarkCase.of(plan).filter(BenchmarkCase::choosesLength).isPresent() ? 1 : 0;
    }

    private static RunSeries at(RunSeries series, long length, boolean oneJvm) {
        return new RunSeries(
                List.of(1L, length, 2 * length),
                series.prove(),
                series.measurements(),
                oneJvm && Long.toString(length).matches("10+"),
                series.confirmed(),
                series.retained(),
                series.lines());
    }

    /** The first operation also loads classes, so the second decides. Work that is not counted may be slow: the set-up of a batch, and tasks for other threads. */
    private static long lengthAfter(Run trial, BenchmarkCase benchmark) {
        boolean handsOver = trial.handovers().values().stream().anyMatch(work -> work.tasks() > 0);
        return lengthFor(
                trial.measured().total().minus(trial.beginnings().get(1L).total()),
                benchmark.runsInBatches() || handsOver ? FEW : 1_000);
    }

    /** @param most a power of ten */
    static long lengthFor(Counts delivery, long most) {
        long effort = delivery.instructions()
                + (delivery.bytes() + delivery.extra(MetricType.BYTES_COPIED.key())) / BYTES_PER_INSTRUCTION
                + delivery.extra(MetricType.WAIT_MICROS.key()) * INSTRUCTIONS_PER_MICROSECOND;
        long length = most;
        while (length > FEW && effort > BUDGET / length) {
            length /= 10;
        }
        return effort > BUDGET_FOR_FEW / FEW ? FEWEST : length;
    }
}
