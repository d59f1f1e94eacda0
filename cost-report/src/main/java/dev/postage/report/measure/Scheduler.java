package dev.postage.report.measure;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.runner.ScenarioRunner;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.ScenarioResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * Decides which scenarios of a request run in parallel. Unless they are known to be independent, a program is
 * stopped before it writes a file or uses a port, and its result is accepted only if it is exact. The other scenarios
 * are then measured one at a time.
 */
final class Scheduler {
    private final Request request;
    private final BiFunction<Cost, List<Limit>, Judged> judge;
    private final RunCheck check;
    private final Listener listener;
    private final UnaryOperator<ScenarioResult> finished;
    private final AtomicInteger begun = new AtomicInteger();

    /** @param finished is called with each final result, on any thread, and returns it */
    Scheduler(
            Request request,
            BiFunction<Cost, List<Limit>, Judged> judge,
            RunCheck check,
            Listener listener,
            UnaryOperator<ScenarioResult> finished) {
        this.request = request;
        this.judge = judge;
        this.check = check;
        this.listener = listener;
        this.finished = finished;
    }

    /**
     * Measures all scenarios.
     *
     * @param runners as many as may run at once
     * @return a result for each, in the order of the request
     */
    List<ScenarioResult> results(List<ScenarioRunner> runners) throws InterruptedException {
        boolean tentative = !request.independent()
                && runners.size() > 1
                && request.scenarios().stream().filter(Scheduler::mayShare).count() > 1;
        if (!tentative) {
            return each(request.independent() ? runners : runners.subList(0, 1), this::once);
        }
        runners.forEach(runner -> runner.isolate(true));
        List<Optional<ScenarioResult>> tried = each(runners, this::inParallel);
        runners.forEach(runner -> runner.isolate(false));
        return each(
                runners.subList(0, 1),
                (runner, index) ->
                        tried.get(index).isPresent() ? tried.get(index).get() : alone(runner, index));
    }

    /** Numbers that vary anyway show no disturbance, and a program with a broker uses a port. */
    private static boolean mayShare(PlannedScenario planned) {
        ScenarioPlan plan = planned.plan();
        return planned.scenario().expectation() != Expectation.VARIES
                && !plan.needsBroker()
                && BenchmarkCase.obstacle(plan).isEmpty();
    }

    /** Processes the scenario at an index. */
    @FunctionalInterface
    private interface Step<R> {
        R take(ScenarioRunner runner, int index) throws InterruptedException;
    }

    private <R> List<R> each(List<ScenarioRunner> runners, Step<R> step) throws InterruptedException {
        List<WorkerPool.Job<ScenarioRunner, R>> jobs = new ArrayList<>();
        while (jobs.size() < request.scenarios().size()) {
            int index = jobs.size();
            jobs.add(runner -> step.take(runner, index));
        }
        return new WorkerPool<>(runners).all(jobs);
    }

    private Optional<ScenarioResult> inParallel(ScenarioRunner runner, int index) throws InterruptedException {
        PlannedScenario planned = request.scenarios().get(index);
        if (!mayShare(planned)) {
            return Optional.empty();
        }
        begin(planned);
        return runner.withOneDate(
                        planned.plan(),
                        new ScenarioMeasurement(runner, request, planned, judge, check, listener)::resultIfExact)
                .map(finished);
    }

    private ScenarioResult alone(ScenarioRunner runner, int index) throws InterruptedException {
        PlannedScenario planned = request.scenarios().get(index);
        if (!mayShare(planned)) {
            return once(runner, index);
        }
        listener.scenarioRepeats(planned.scenario().name());
        return measured(runner, planned);
    }

    private ScenarioResult once(ScenarioRunner runner, int index) throws InterruptedException {
        PlannedScenario planned = request.scenarios().get(index);
        begin(planned);
        return measured(runner, planned);
    }

    private ScenarioResult measured(ScenarioRunner runner, PlannedScenario planned) throws InterruptedException {
        return finished.apply(runner.withOneDate(
                planned.plan(), new ScenarioMeasurement(runner, request, planned, judge, check, listener)::result));
    }

    private void begin(PlannedScenario planned) {
        listener.scenarioBegins(
                planned.scenario().name(),
                begun.incrementAndGet(),
                request.scenarios().size());
    }
}
