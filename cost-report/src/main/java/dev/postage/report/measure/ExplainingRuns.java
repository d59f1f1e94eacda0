package dev.postage.report.measure;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Leaks;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.Owners;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.heap.LeakFinder;
import dev.postage.report.measure.runner.ScenarioRunner;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.ScenarioResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The further runs that explain a cost: its source lines, its cold start and its leaks. A run that fails is a result. */
record ExplainingRuns(RunnerFactory runners, Cleanup cleanup, Listener listener) {

    /** These runs wait until all scenarios are judged, so that they cannot disturb one. */
    List<ScenarioResult> ofPrograms(
            Request request, List<ScenarioResult> results, BiFunction<Cost, List<Limit>, Judged> judge)
            throws InterruptedException {
        PreviewListener.inform(listener, results);
        List<WorkerPool.Job<ExplainingRuns, ScenarioResult>> jobs = new ArrayList<>();
        for (ScenarioResult result : results) {
            PlannedScenario planned = request.scenarios().get(jobs.size());
            jobs.add(runs -> result instanceof Judged judged
                    ? withLines(judged, planned.plan(), request, cost -> judge.apply(cost, planned.limits()))
                    : result);
        }
        try {
            return new WorkerPool<>(Collections.nCopies(request.independent() ? request.workers() : 1, this)).all(jobs);
        } catch (InterruptedException e) {
            throw stopped(e, listener);
        }
    }

    /** Warns that the results lack what these runs would have added, and returns the exception. */
    static InterruptedException stopped(InterruptedException e, Listener listener) {
        listener.warning("The command was stopped before it had found all source lines and holders of leaks");
        return e;
    }

    /** The rows of a service already have their steady lines. */
    List<ScenarioResult> ofService(List<ScenarioResult> rows, ScenarioPlan plan, LineRun when)
            throws InterruptedException {
        List<ScenarioResult> all = new ArrayList<>();
        try {
            for (ScenarioResult row : rows) {
                all.add(row instanceof Judged judged ? explained(judged, plan, when) : row);
            }
        } catch (InterruptedException e) {
            throw stopped(e, listener);
        }
        return all;
    }

    private Judged withLines(Judged judged, ScenarioPlan plan, Request request, Function<Cost, Judged> judge)
            throws InterruptedException {
        LineRun when = request.series().lines();
        if (!when.isFor(judged)) {
            return explained(judged, plan, when);
        }
        ScenarioPlan sized = LineRun.needsExplaining(judged) ? plan : plan.atLargestSize();
        LineCosts lines = lines(sized, judged.cost(), LineMeasurement.ownCode(judged.cost()), request.owners());
        return explained(LineRun.apply(lines, judged, judge), plan, when);
    }

    /** Adds the lines of the cold start and the holders of a leak, if the verdict calls for them. */
    private Judged explained(Judged judged, ScenarioPlan plan, LineRun when) throws InterruptedException {
        Judged all = when.isForColdStartOf(judged)
                ? judged.withLines(coldLines(plan, judged.cost(), LineMeasurement.ownCode(judged.cost())))
                : judged;
        return when.isFor(judged) ? withLeaks(all, plan) : all;
    }

    LineCosts lines(ScenarioPlan plan, Cost cost, List<String> classes, Owners owners) throws InterruptedException {
        try (Cleanup.Held<Cleanup> call = cleanup.hold(Cleanup::new, Cleanup::close)) {
            ScenarioRunner runner = runners.byPath(plan, new TreeShape(false, false, false), call.value());
            return new LineMeasurement(new NotifyingRunner(runner, plan, listener), owners).of(cost, classes);
        } catch (LaunchException e) {
            return LineCosts.failed(e.getMessage());
        }
    }

    LineCosts coldLines(ScenarioPlan plan, Cost cost, List<String> classes) throws InterruptedException {
        try (Cleanup.Held<Cleanup> call = cleanup.hold(Cleanup::new, Cleanup::close)) {
            if (plan.isService()) {
                return new ServicePaths(runners, call.value(), runners.withoutScript(plan, listener), listener)
                        .withCold(cost, classes);
            }
            ScenarioRunner runner = runners.byPath(plan, new TreeShape(true, false, false), call.value());
            return new LineMeasurement(new NotifyingRunner(runner, plan, listener), Owners.standard())
                    .withCold(cost, classes);
        } catch (LaunchException e) {
            return LineCosts.failed(e.getMessage());
        }
    }

    Judged withLeaks(Judged judged, ScenarioPlan plan) throws InterruptedException {
        if (!LeakFinder.isFor(judged)) {
            return judged;
        }
        LineCosts lines = judged.cost().lines();
        try (Cleanup.Held<Cleanup> call = cleanup.hold(Cleanup::new, Cleanup::close)) {
            return judged.withLines(lines.withLeaks(
                    new LeakMeasurement(runners, call.value(), runners.withoutScript(plan, listener), listener)
                            .of(judged)));
        } catch (LaunchException e) {
            return judged.withLines(lines.withLeaks(Leaks.failed(e.getMessage())));
        }
    }
}
