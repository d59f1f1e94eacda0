package dev.postage.report.measure;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Leaks;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.Owners;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.heap.LeakFinder;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.MessageLimits;
import dev.postage.report.verdict.ScenarioResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The further runs that explain a cost: its source lines, its cold start and its leaks. A run that fails is a result. */
record ExplainingRuns(EngineResources resources, Listener listener) {

    /**
     * Makes the explaining runs of programs. They wait until all scenarios are judged, so that they cannot disturb one.
     */
    List<ScenarioResult> ofPrograms(
            Request request, List<ScenarioResult> results, BiFunction<Cost, List<Limit>, Judged> judge)
            throws InterruptedException {
        listener.counted(List.copyOf(results));
        List<PlannedScenario> scenarios = request.scenarios();
        int threads = request.parallelism().independent() ? request.workers() : 1;
        try {
            return new WorkerPool<>(Collections.nCopies(threads, this)).each(scenarios, (_, planned) -> {
                ScenarioResult result = results.get(scenarios.indexOf(planned));
                return result instanceof Judged judged
                        ? withLines(judged, planned.plan(), request, cost -> judge.apply(cost, planned.limits()))
                        : result;
            });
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
        LineCosts lines = lines(
                sized, judged.cost(), LineMeasurement.ownCode(judged.cost().runs()), request.owners());
        return explained(withSomeMessages(LineRun.apply(lines, judged, judge), plan), plan, when);
    }

    /** Adds the lines of the messages that have broken a limit, if only some have. */
    private Judged withSomeMessages(Judged judged, ScenarioPlan plan) throws InterruptedException {
        List<Integer> blamed = MessageLimits.blamed(judged);
        Cost cost = judged.cost();
        if (blamed.isEmpty()
                || cost.lines().lines().isEmpty()
                || Extrapolation.of(cost).isFarOver()) {
            return judged;
        }
        try (RunnerFactory runners = resources.runners(listener)) {
            LineMeasurement lines = new LineMeasurement(runners.byPath(plan, /* wholeRun= */ false), Owners.standard());
            return judged.withLines(lines.withSome(
                    cost,
                    LineMeasurement.ownCode(cost.runs()),
                    cost.messages().orElseThrow().select(blamed)));
        } catch (LaunchException _) {
            // the lines of all messages name the growth too, only less sharply
            return judged;
        }
    }

    /** Adds the lines of the cold start and the holders of a leak, if the verdict calls for them. */
    private Judged explained(Judged judged, ScenarioPlan plan, LineRun when) throws InterruptedException {
        Judged all = when.isForColdStartOf(judged)
                ? judged.withLines(coldLines(
                        plan,
                        judged.cost(),
                        LineMeasurement.ownCode(judged.cost().runs())))
                : judged;
        return when.isFor(judged) ? withLeaks(all, plan) : all;
    }

    LineCosts lines(ScenarioPlan plan, Cost cost, List<String> classes, Owners owners) throws InterruptedException {
        try (RunnerFactory runners = resources.runners(listener)) {
            return new LineMeasurement(runners.byPath(plan, /* wholeRun= */ false), owners).of(cost, classes);
        } catch (LaunchException e) {
            return LineCosts.failed(e.getMessage());
        }
    }

    LineCosts linesAfterEdit(ScenarioPlan plan, Cost earlier, int divisor, Owners owners) throws InterruptedException {
        try (RunnerFactory runners = resources.runners(listener)) {
            return new LineMeasurement(runners.byPath(plan, /* wholeRun= */ false), owners).afterEdit(earlier, divisor);
        } catch (LaunchException e) {
            return LineCosts.failed(e.getMessage());
        }
    }

    LineCosts coldLines(ScenarioPlan plan, Cost cost, List<String> classes) throws InterruptedException {
        try (RunnerFactory runners = resources.runners(listener)) {
            if (plan.isService()) {
                return new ServicePaths(runners.service(plan)).withCold(cost, classes);
            }
            NotifyingRunner runs = runners.byPath(plan, /* wholeRun= */ true);
            return new LineMeasurement(runs, Owners.standard()).withCold(cost, classes);
        } catch (LaunchException e) {
            return LineCosts.failed(e.getMessage());
        }
    }

    Judged withLeaks(Judged judged, ScenarioPlan plan) throws InterruptedException {
        if (!LeakFinder.isFor(judged)) {
            return judged;
        }
        LineCosts lines = judged.cost().lines();
        try (RunnerFactory runners = resources.runners(listener)) {
            return judged.withLines(lines.withLeaks(new LeakMeasurement(runners, plan, judged).holders()));
        } catch (LaunchException e) {
            return judged.withLines(lines.withLeaks(Leaks.failed(e.getMessage())));
        }
    }
}
