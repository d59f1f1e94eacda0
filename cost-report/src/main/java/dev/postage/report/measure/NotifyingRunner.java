package dev.postage.report.measure;

import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runner.ScenarioRunner;
import dev.postage.report.runner.ScenarioRunner.Start;
import dev.postage.report.runs.Run;

/** Runs one scenario and notifies a listener when each run begins and ends. */
record NotifyingRunner(ScenarioRunner runner, ScenarioPlan plan, Listener listener) {

    /**
     * Runs it once.
     *
     * @throws LaunchException if the run fails
     */
    Run run(long deliveries, Start start) throws LaunchException, InterruptedException {
        listener.runBegins(plan.name(), deliveries);
        Run run = runner.run(plan, deliveries, start);
        listener.runEnds(plan.name(), deliveries);
        return run;
    }
}
