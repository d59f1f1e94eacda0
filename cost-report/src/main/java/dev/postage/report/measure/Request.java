package dev.postage.report.measure;

import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.verdict.Judge;
import java.util.List;
import java.util.Optional;

/**
 * The scenarios to measure, and how to judge them.
 *
 * @param scenarios at least one, with unique names; the metrics that the judge's limits need are added to their plans
 * @param series the runs that are made of each
 * @param jobs how many scenarios are measured at once, at least 1
 * @param owners the rules that attribute classes to owners
 * @param judge has the baseline, and the limits that apply in addition to each scenario's own
 * @param ratchet whether an improvement has its own exit code
 * @param independent whether the scenarios are known to share no port or file; if not, one that fails or is not exact
 *     in parallel with others is measured again on its own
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
                .map(each -> each.withMetrics(
                        each.plan().isService()
                                ? judge.requestedMetricsOfService()
                                : judge.requestedMetrics(each.scenario().name())))
                .toList();
        if (scenarios.isEmpty() || jobs < 1) {
            throw new IllegalArgumentException(
                    scenarios.size() + " scenarios, " + jobs + " of them at once: both numbers must be at least 1");
        }
    }

    /** A request for one program, without limits or a baseline. */
    public static Request unjudged(ScenarioPlan plan, RunSeries series) {
        PlannedScenario scenario =
                new PlannedScenario(Scenario.of(plan.name(), Expectation.OPEN), plan, List.of(), List.of());
        return new Request(List.of(scenario), series, 1, Owners.standard(), Judge.withoutBaseline(), false, true);
    }

    /**
     * A copy that tries the scenarios in parallel, although they are not known to be independent.
     *
     * @param most how many at once, at least 1
     */
    public Request sideBySide(int most) {
        return new Request(scenarios, series, most, owners, judge, ratchet, false);
    }

    /** A copy with runs of other sizes. */
    Request at(List<Long> deliveries) {
        return new Request(scenarios, series.at(deliveries), jobs, owners, judge, ratchet, independent);
    }

    /** How many scenarios are actually measured at once. */
    int workers() {
        return Math.min(jobs, scenarios.size());
    }

    List<PlannedScenario> services() {
        return scenarios.stream().filter(each -> each.plan().isService()).toList();
    }

    /** The same request without its services; empty if nothing else is left. */
    Optional<Request> withoutServices() {
        List<PlannedScenario> programs =
                scenarios.stream().filter(each -> !each.plan().isService()).toList();
        return programs.isEmpty()
                ? Optional.empty()
                : Optional.of(new Request(programs, series, jobs, owners, judge, ratchet, independent));
    }

    List<ScenarioPlan> plans() {
        return scenarios.stream().map(PlannedScenario::plan).toList();
    }

    /** The expected number of runs. */
    int runs() {
        return scenarios.stream()
                .mapToInt(each -> each.plan().isService()
                        ? series.measurements() + (series.lines() == LineRun.ALWAYS ? 1 : 0)
                        : Strategies.of(series, each).withoutRetries().expectedRuns()
                                + SizeMeasurement.expectedRuns(each.plan())
                                + BenchmarkRuns.trials(each.plan())
                                + lineRuns(each.plan()))
                .sum();
    }

    private int lineRuns(ScenarioPlan plan) {
        return series.lines() != LineRun.ALWAYS ? 0 : plan.hasDeliveryPoint() ? 1 : 2;
    }
}
