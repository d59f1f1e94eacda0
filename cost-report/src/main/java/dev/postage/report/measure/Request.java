package dev.postage.report.measure;

import dev.postage.report.cost.Owners;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.verdict.Judge;
import java.util.List;

/**
 * What is to be measured, and by what it is judged.
 *
 * @param scenarios at least one, with unique names; the metrics that the judge's limits need are added to their plans
 * @param series the runs of each
 * @param jobs how many scenarios are measured at once, at least 1
 * @param owners who pays for which class
 * @param judge knows the baseline, and limits besides those of each scenario
 * @param ratchet whether improvements have an exit code of their own
 * @param independent whether scenarios are known to share no port or file; else one that fails or is not exact beside
 *     others is measured again alone
 */
public record Request(
        List<PlannedScenario> scenarios,
        RunSeries series,
        int jobs,
        Owners owners,
        Judge judge,
        boolean ratchet,
        boolean independent) {

    public Request {
        scenarios = scenarios.stream()
                .map(each ->
                        each.withMetrics(judge.requestedMetrics(each.scenario().name())))
                .toList();
        if (scenarios.isEmpty() || jobs < 1) {
            throw new IllegalArgumentException(scenarios.size() + " scenarios, " + jobs
                    + " of them at once, found, expected at least one of each");
        }
    }

    /** Of scenarios that are known to be independent. */
    public Request(
            List<PlannedScenario> scenarios, RunSeries series, int jobs, Owners owners, Judge judge, boolean ratchet) {
        this(scenarios, series, jobs, owners, judge, ratchet, true);
    }

    /**
     * The same tried side by side, without knowing that scenarios are independent.
     *
     * @param most how many at once, at least 1
     */
    public Request sideBySide(int most) {
        return new Request(scenarios, series, most, owners, judge, ratchet, false);
    }

    /** How many scenarios really are measured at once. */
    int workers() {
        return Math.min(jobs, scenarios.size());
    }

    List<ScenarioPlan> plans() {
        return scenarios.stream().map(PlannedScenario::plan).toList();
    }

    /** How many runs there are in all. */
    int runs() {
        return scenarios.stream()
                .mapToInt(each -> Strategies.of(series, each).withoutRetries().expectedRuns())
                .sum();
    }
}
