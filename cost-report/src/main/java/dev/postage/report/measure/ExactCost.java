package dev.postage.report.measure;

import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.runner.ScenarioRunner.Start;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.TimeEstimate;

/**
 * The exact cost of some messages, to compare a profiler's samples with.
 *
 * @param counts the total of all messages, without the startup and without an estimate of time
 * @param messages their number
 */
public record ExactCost(Counts counts, long messages) {

    /**
     * Subtracts the run of N messages from that of 2N, as the steady cost does.
     *
     * @param messages at least 2
     * @throws LaunchException if a run fails
     */
    static ExactCost of(NotifyingRunner runs, long messages) throws LaunchException, InterruptedException {
        Counts smaller = runs.run(messages, Start.FRESH).measured().total();
        Counts larger = runs.run(2 * messages, Start.FRESH).measured().total();
        return new ExactCost(TimeEstimate.withoutWork(larger.minus(smaller)), messages);
    }
}
