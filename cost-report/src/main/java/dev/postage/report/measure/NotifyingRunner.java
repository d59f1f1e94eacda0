package dev.postage.report.measure;

import dev.postage.agent.counts.PeakMemory;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.RunStrategy.Next;
import dev.postage.report.measure.runner.ScenarioRunner;
import dev.postage.report.measure.runner.ScenarioRunner.Expected;
import dev.postage.report.measure.runner.ScenarioRunner.Start;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.SteadyMessages.Selection;
import java.util.List;

/** Runs one scenario and notifies a listener when each run begins and ends. */
record NotifyingRunner(ScenarioRunner runner, ScenarioPlan plan, Listener listener) {

    /**
     * Runs it once, without measuring its live memory.
     *
     * @throws LaunchException if the run fails
     */
    Run run(long deliveries, Start start) throws LaunchException, InterruptedException {
        return run(new Next(deliveries, start, false), List.of());
    }

    /**
     * Makes the run that a strategy asks for.
     *
     * @param following the runs that are expected after it
     * @throws LaunchException if the run fails
     */
    Run run(Next next, List<Next> following) throws LaunchException, InterruptedException {
        long deliveries = next.deliveries();
        listener.runBegins(subject(), deliveries);
        runner.expect(following.stream()
                .takeWhile(later -> later.start() == Start.REUSE)
                .map(later -> new Expected(later.deliveries(), later.liveMemory()))
                .toList());
        Run run = runner.run(plan, deliveries, next.start(), next.liveMemory());
        listener.runEnds(subject(), deliveries);
        return run;
    }

    /**
     * Runs it once, {@linkplain ScenarioRunner#runByLine by source line}.
     *
     * @throws LaunchException if the run fails
     */
    Run runByLine(long deliveries, List<String> classes, long warmUp) throws LaunchException, InterruptedException {
        return runByLine(deliveries, classes, warmUp, Selection.NONE);
    }

    /**
     * The same with only some of the messages after the warm-up.
     *
     * @throws LaunchException if the run fails
     */
    Run runByLine(long deliveries, List<String> classes, long warmUp, Selection only)
            throws LaunchException, InterruptedException {
        listener.runBegins(subject(), deliveries);
        Run run = runner.runByLine(plan, deliveries, classes, warmUp, only);
        listener.runEnds(subject(), deliveries);
        return run;
    }

    /**
     * Runs it once, {@linkplain ScenarioRunner#runForPeak for the peak memory} of a message.
     *
     * @throws LaunchException if the run fails
     */
    PeakMemory runForPeak(long deliveries, PeakMemory.Message message, Selection further, List<String> classes)
            throws LaunchException, InterruptedException {
        listener.runBegins(subject(), deliveries);
        PeakMemory peak = runner.runForPeak(plan, deliveries, message, further, classes);
        listener.runEnds(subject(), deliveries);
        return peak;
    }

    /**
     * Runs it once on the side. Neither its output nor its instrumented classes become part of the measurement.
     *
     * @throws LaunchException if the run fails
     */
    Run trial(long deliveries) throws LaunchException, InterruptedException {
        return new NotifyingRunner(runner.anotherWithoutOutput(), plan, listener).run(deliveries, Start.FRESH);
    }

    /** Makes runs that need {@linkplain ScenarioRunner#withOneDate the same date}. */
    <R> R withOneDate(ScenarioRunner.Runs<R, LaunchException> runs) throws LaunchException, InterruptedException {
        return runner.withOneDate(plan, runs);
    }

    /** The same runner for a variant of the scenario. */
    NotifyingRunner of(ScenarioPlan variant) {
        return new NotifyingRunner(runner, variant, listener);
    }

    private String subject() {
        return plan.name()
                + (plan.sizes().isEmpty() ? "" : " at size " + plan.sizes().largest());
    }
}
