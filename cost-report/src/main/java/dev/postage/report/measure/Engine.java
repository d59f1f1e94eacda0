package dev.postage.report.measure;

import dev.postage.report.baseline.RecordedTree;
import dev.postage.report.code.classpath.ClassPath;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.Owners;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.MethodNameHint;
import dev.postage.report.launch.PlainRunner;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.Sizes;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Measures what messages cost, with a fresh JVM for each run.
 *
 * <p>Thread-safe. Closing it ends every process that it started and deletes its temporary files, even while other
 * threads are measuring. An application that can be ended by a signal should close it in a shutdown hook.
 */
public final class Engine implements AutoCloseable {
    private final Cleanup cleanup = new Cleanup();
    private final EngineResources resources;
    private volatile boolean closed;

    /** Creates an engine. No process is started until the first measurement. */
    public Engine(Setting setting) {
        resources = new EngineResources(setting, cleanup);
    }

    /**
     * Measures scenarios and judges their costs. A scenario that fails becomes a failed result, and the others are
     * still measured.
     *
     * @throws LaunchException if something that all scenarios need fails, such as the broker, or if the engine is
     *     closed
     * @throws StoppedException if interrupted after at least one scenario has finished
     * @throws InterruptedException if interrupted earlier; running programs have been ended by then
     */
    public Report report(Request request, Listener listener) throws LaunchException, InterruptedException {
        return report(request, request.judge()::judge, listener);
    }

    /**
     * Like {@link #report(Request, Listener)}, for a caller whose choice of baseline and limits depends on the cost.
     *
     * @param judge takes the place of the request's judge, and gets each cost with its scenario's own limits. It is also asked
     *     whether another run could settle the verdict, so it must have no side effects
     */
    public Report report(Request request, BiFunction<Cost, List<Limit>, Judged> judge, Listener listener)
            throws LaunchException, InterruptedException {
        return report(request, judge, RunCheck.NONE, listener);
    }

    Report report(Request request, BiFunction<Cost, List<Limit>, Judged> judge, RunCheck check, Listener listener)
            throws LaunchException, InterruptedException {
        begin(request.plans(), request.expectedRuns(), listener);
        PartialResults finished = new PartialResults(request);
        try (RunnerFactory runners = resources.runners(listener)) {
            Optional<Request> programs = request.withoutServices();
            if (programs.isPresent()) {
                Scheduler scheduler =
                        new Scheduler(programs.get(), judge, check, listener, result -> keep(result, finished));
                List<ScenarioResult> counted = scheduler.results(runners.workers(programs.get()));
                explaining(listener).ofPrograms(programs.get(), counted, judge).forEach(finished::add);
            }
            // one at a time, because services tend to share a database or a port
            for (PlannedScenario service : request.services()) {
                requireOpen();
                measureService(service, request, judge, runners, finished);
            }
            requireOpen();
            return finished.report();
        } catch (InterruptedException e) {
            throw finished.interrupted(e);
        }
    }

    /** A program that {@link #close} has ended has no result of its own. */
    private void keep(ScenarioResult result, PartialResults finished) {
        if (!closed) {
            finished.add(result);
        }
    }

    /** A failure is a result too, so that the other scenarios are still measured. */
    private void measureService(
            PlannedScenario planned,
            Request request,
            BiFunction<Cost, List<Limit>, Judged> judge,
            RunnerFactory runners,
            PartialResults finished)
            throws InterruptedException {
        Listener listener = runners.listener();
        Consumer<List<ScenarioResult>> keep =
                rows -> finished.addAll(planned.scenario().name(), rows);
        try {
            ServiceRounds service = runners.service(planned.plan());
            List<ScenarioResult> rows = new ServiceMeasurement(service, request, planned, judge).results(keep);
            LineRun when = request.series().lines();
            keep.accept(explaining(listener).ofService(rows, service.plan(), when));
        } catch (LaunchException e) {
            listener.failed(planned.plan().name(), e.lastLines());
            keep.accept(List.of(new Failed(planned.plan().name(), e.getMessage())));
        }
    }

    /**
     * If a limit on retained memory is broken, finds what holds that memory, in one or two further runs. If they fail, the result says why. Their
     * heap dumps are deleted before this returns.
     *
     * @param plan the scenario that the cost was measured with
     */
    public Judged withLeaks(Judged judged, ScenarioPlan plan, Listener listener) throws InterruptedException {
        return explaining(listener).withLeaks(judged, plan);
    }

    /**
     * Charges a cost to source lines, in one or two further runs for each size. If they fail, the result says why.
     *
     * @param plan the scenario that the cost was measured with
     * @param classes the packages and classes whose lines are charged
     */
    public LineCosts lines(ScenarioPlan plan, Cost cost, List<String> classes, Owners owners, Listener listener)
            throws InterruptedException {
        return explaining(listener).lines(plan, cost, classes, owners);
    }

    /** Charges a cost to the source lines of the program's own code. */
    public LineCosts ownLines(ScenarioPlan plan, Cost cost, Owners owners, Listener listener)
            throws InterruptedException {
        return lines(plan, cost, LineMeasurement.ownCode(cost.runs()), owners, listener);
    }

    /**
     * The lines of a program that has been edited since its cost was measured, in as few runs as that cost needed.
     * Nothing confirms them, and they lack any new work outside its message loop.
     *
     * @param divisor 1 for as many messages as the cost has, or the result of {@link RunBudget#previewDivisor}
     */
    public LineCosts linesAfterEdit(ScenarioPlan plan, Cost earlier, int divisor, Owners owners)
            throws InterruptedException {
        return explaining(new Listener() {}).linesAfterEdit(plan, earlier, divisor, owners);
    }

    /**
     * The lines that a cost has, and those of its cold start unless that run fails.
     *
     * @param classes the packages and classes whose lines are charged; empty for the program's own code
     */
    public LineCosts coldLines(ScenarioPlan plan, Cost cost, List<String> classes, Listener listener)
            throws InterruptedException {
        return explaining(listener)
                .coldLines(plan, cost, classes.isEmpty() ? LineMeasurement.ownCode(cost.runs()) : classes);
    }

    private ExplainingRuns explaining(Listener listener) {
        return new ExplainingRuns(resources, listener);
    }

    /**
     * Starts the JVM that {@link #inSharedJvm} will need for a test, without running the test.
     *
     * @throws LaunchException if it cannot be started
     */
    public void prepareSharedJvm(ScenarioPlan test) throws LaunchException, InterruptedException {
        resources.sharedJvms().prepare(test);
    }

    /**
     * Measures a test with {@code @MessageCost} in a JVM that stays alive for further tests. Earlier tests may have changed
     * the result, and its cold and whole-run numbers mean nothing. Only one thread at a time may call this method and {@link
     * #prepareSharedJvm}.
     *
     * @param messages a power of ten from 10 up
     * @return empty if the test failed there or could not be measured
     * @throws LaunchException if no JVM can be started
     */
    public Optional<Cost> inSharedJvm(ScenarioPlan test, long messages) throws LaunchException, InterruptedException {
        Request request = Request.unjudged(test, RunSeries.inOneJvm(messages));
        Optional<Run> run = resources.sharedJvms().run(test, 2 * messages);
        if (run.isEmpty()) {
            return Optional.empty();
        }
        try {
            RunSet runs = RunSet.within(run.get(), request.series().deliveries());
            return Optional.of(
                    ScenarioMeasurement.cost(request.scenarios().getFirst(), List.of(runs), request.owners()));
        } catch (RunException _) {
            return Optional.empty();
        }
    }

    /** Runs a scenario once, only to see what it costs. */
    Run trial(ScenarioPlan plan, long deliveries, Listener listener) throws LaunchException, InterruptedException {
        try (RunnerFactory runners = resources.runners(listener)) {
            return runners.byMethod(plan).trial(deliveries);
        }
    }

    /** Programs that were ended by {@link #close} would look like failures. */
    private void requireOpen() throws LaunchException {
        if (closed) {
            throw new LaunchException("the engine was closed before the measurement finished");
        }
    }

    /**
     * Measures the cost of messages by call path.
     *
     * @param messages at least 2, or 1 for a whole run
     * @param listener receives the progress and any caveats about the tree
     * @throws LaunchException if a run fails
     */
    public RecordedTree tree(ScenarioPlan plan, long messages, TreeShape shape, Listener listener)
            throws LaunchException, InterruptedException {
        begin(List.of(plan), shape.wholeRun() || plan.isService() ? 1 : 2, listener);
        try (RunnerFactory runners = resources.runners(listener)) {
            if (plan.isService()) {
                return new ServicePaths(runners.service(plan)).tree(messages, shape);
            }
            NotifyingRunner runs = runners.byPath(plan, shape.wholeRun());
            long length = ReplayRuns.length(messages, plan);
            return runs.withOneDate(() -> new TreeMeasurement(runs, shape).of(length));
        }
    }

    /**
     * Like {@link #tree}, for the messages of one kind.
     *
     * @throws LaunchException if a run fails, or if there is no such kind
     */
    public RecordedTree treeOfKind(ScenarioPlan plan, long messages, String kind, TreeShape shape, Listener listener)
            throws LaunchException, InterruptedException {
        begin(List.of(plan), 2, listener);
        Run counted = trial(plan, 2 * ReplayRuns.length(messages, plan), listener);
        try (RunnerFactory runners = resources.runners(listener)) {
            return new TreeMeasurement(runners.byPath(plan, /* wholeRun= */ false), shape).ofKind(counted, kind);
        }
    }

    /**
     * Like {@link #tree}, with both runs at once. The caller must know that two instances of the program do not
     * interfere.
     *
     * @throws LaunchException if a run fails
     */
    public RecordedTree treeSideBySide(ScenarioPlan plan, long messages, TreeShape shape, Listener listener)
            throws LaunchException, InterruptedException {
        if (shape.wholeRun() || plan.isService()) {
            return tree(plan, messages, shape, listener);
        }
        begin(List.of(plan), 2, listener);
        try (RunnerFactory runners = resources.runners(listener)) {
            NotifyingRunner one = runners.byPath(plan, shape.wholeRun());
            NotifyingRunner other = runners.byPath(plan, shape.wholeRun());
            long length = ReplayRuns.length(messages, plan);
            return one.withOneDate(() -> new TreeMeasurement(one, shape).inParallelWith(other, length));
        }
    }

    /**
     * Measures the total cost of some messages, to compare a profiler's samples with.
     *
     * @param messages at least 2
     * @throws LaunchException if a run fails
     */
    public ExactCost exactCost(ScenarioPlan plan, long messages, Listener listener)
            throws LaunchException, InterruptedException {
        begin(List.of(plan), 2, listener);
        try (RunnerFactory runners = resources.runners(listener)) {
            NotifyingRunner runs = runners.byMethod(plan);
            return runs.withOneDate(() -> ExactCost.of(runs, messages));
        }
    }

    /**
     * A runner that starts the scenario without the agent, on the same broker. Its {@linkplain PlainRunner#folder()
     * folder} exists until the engine is closed.
     *
     * @param longer added to the time limit of a run
     * @throws LaunchException if the broker fails to start
     */
    public PlainRunner uncounted(ScenarioPlan plan, Duration longer) throws LaunchException, InterruptedException {
        return resources.uncounted(plan, longer);
    }

    private static void begin(List<ScenarioPlan> plans, int runs, Listener listener) {
        for (ScenarioPlan plan : plans) {
            ClassPath classPath = plan.program().classPath();
            if (!BenchmarkCase.isOne(plan)) {
                new MethodNameHint(classPath)
                        .warnings(plan.name(), plan.rules().inside())
                        .forEach(listener::warning);
            }
            Sizes.warningFor(plan).ifPresent(listener::warning);
        }
        listener.begins(runs);
    }

    @Override
    public void close() {
        closed = true;
        cleanup.close();
    }
}
