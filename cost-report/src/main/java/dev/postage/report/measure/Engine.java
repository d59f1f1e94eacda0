package dev.postage.report.measure;

import dev.postage.report.baseline.RecordedTree;
import dev.postage.report.classpath.ClassPath;
import dev.postage.report.hints.MethodNameHint;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.PlainRunner;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runner.ScenarioRunner;
import dev.postage.report.verdict.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures what messages cost, with a fresh JVM for each run.
 *
 * <p>Thread-safe. Closing it ends every process that it started and deletes its temporary files, even while other
 * threads are measuring. An application that can be ended by a signal should close it in a shutdown hook.
 */
public final class Engine implements AutoCloseable {
    private final Cleanup cleanup = new Cleanup();
    private final RunnerFactory runners;
    private volatile boolean closed;

    /** Starts nothing yet. */
    public Engine(Setting setting) {
        runners = new RunnerFactory(setting, cleanup);
    }

    /**
     * Measures scenarios and judges their costs. One that fails is a result too, so that the others still are measured.
     *
     * @param listener what is told how it goes on
     * @throws LaunchException when what all scenarios need does not get ready, such as a broker, and when this is closed
     * @throws StoppedException when interrupted after a scenario has been measured
     * @throws InterruptedException when interrupted; what was running has been ended then
     */
    public Report report(Request request, Listener listener) throws LaunchException, InterruptedException {
        begin(request.plans(), request.runs(), listener);
        PartialResults finished = new PartialResults(request);
        try (Cleanup.Held<Cleanup> call = cleanup.hold(Cleanup::new, Cleanup::close)) {
            List<ScenarioRunner> workers = new ArrayList<>();
            while (workers.size() < request.workers()) {
                workers.add(runners.counting(request.plans(), call.value()));
            }
            Scheduler schedule = new Scheduler(request, listener, result -> closed ? result : finished.add(result));
            Report report = new Report(schedule.results(workers), request.ratchet());
            requireOpen();
            return report;
        } catch (InterruptedException e) {
            throw finished.interrupted(e);
        }
    }

    /** Programs that closing has ended look as if they had failed. */
    private void requireOpen() throws LaunchException {
        if (closed) {
            throw new LaunchException("the engine was closed while it measured: there is no result");
        }
    }

    /**
     * Counts by call path what messages cost.
     *
     * @param messages how many the counts are for: at least 2, or 1 for a whole run
     * @param listener what is told how it goes on, and what a reader of the paths has to know
     * @throws LaunchException when a run fails
     */
    public RecordedTree tree(ScenarioPlan plan, long messages, TreeShape shape, Listener listener)
            throws LaunchException, InterruptedException {
        begin(List.of(plan), shape.wholeRun() ? 1 : 2, listener);
        try (Cleanup.Held<Cleanup> call = cleanup.hold(Cleanup::new, Cleanup::close)) {
            NotifyingRunner runs = new NotifyingRunner(runners.byPath(plan, shape, call.value()), plan, listener);
            return runs.runner().withOneDate(plan, () -> new TreeMeasurement(runs, shape).of(messages));
        }
    }

    /**
     * The same with both runs at once, for a program of which two are not in each other's way. Nothing checks that.
     *
     * @throws LaunchException when a run fails
     */
    public RecordedTree treeSideBySide(ScenarioPlan plan, long messages, TreeShape shape, Listener listener)
            throws LaunchException, InterruptedException {
        if (shape.wholeRun()) {
            return tree(plan, messages, shape, listener);
        }
        begin(List.of(plan), 2, listener);
        try (Cleanup.Held<Cleanup> call = cleanup.hold(Cleanup::new, Cleanup::close)) {
            NotifyingRunner one = new NotifyingRunner(runners.byPath(plan, shape, call.value()), plan, listener);
            NotifyingRunner other = new NotifyingRunner(runners.byPath(plan, shape, call.value()), plan, listener);
            return one.runner().withOneDate(plan, () -> new TreeMeasurement(one, shape).beside(other, messages));
        }
    }

    /**
     * Counts what messages cost, to hold samples of them against.
     *
     * @param messages at least 2
     * @throws LaunchException when a run fails
     */
    public ExactCost exactCost(ScenarioPlan plan, long messages, Listener listener)
            throws LaunchException, InterruptedException {
        begin(List.of(plan), 2, listener);
        try (Cleanup.Held<Cleanup> call = cleanup.hold(Cleanup::new, Cleanup::close)) {
            NotifyingRunner runs = new NotifyingRunner(runners.counting(List.of(plan), call.value()), plan, listener);
            return runs.runner().withOneDate(plan, () -> ExactCost.of(runs, messages));
        }
    }

    /**
     * What runs a scenario uncounted, as its users do, with the same broker. Its {@linkplain PlainRunner#folder() folder}
     * stays until this is closed.
     *
     * @param longer how much more time than a counted run it may take
     * @throws LaunchException when its broker does not get ready
     */
    public PlainRunner uncounted(ScenarioPlan plan, Duration longer) throws LaunchException, InterruptedException {
        return runners.uncounted(plan, longer);
    }

    private static void begin(List<ScenarioPlan> plans, int runs, Listener listener) {
        for (ScenarioPlan plan : plans) {
            ClassPath classPath =
                    ClassPath.of(plan.program().words(), plan.program().directory());
            new MethodNameHint(classPath).warnings(plan.name(), plan.inside()).forEach(listener::warning);
        }
        listener.begins(runs);
    }

    @Override
    public void close() {
        closed = true;
        cleanup.close();
    }
}
