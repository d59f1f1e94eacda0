package dev.postage.report.measure;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Scenario;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.Glob;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.ScopedLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A scenario to be measured.
 *
 * @param scenario what the report needs to know about it
 * @param plan how it is run; the metrics that the limits need are added to it
 * @param limits its own limits, which apply in addition to the judge's
 * @param endpointLimits the same for the rows of a service, by patterns for their names
 */
public record PlannedScenario(
        Scenario scenario, ScenarioPlan plan, List<Limit> limits, List<ScopedLimit> endpointLimits) {

    public PlannedScenario {
        limits = List.copyOf(limits);
        endpointLimits = List.copyOf(endpointLimits);
        plan = plan.withMetrics(Limit.requestedMetrics(limits))
                .withMetrics(Limit.requestedMetrics(
                        endpointLimits.stream().map(ScopedLimit::limit).toList()));
    }

    /** The same scenario, with these metrics requested too. */
    public PlannedScenario withMetrics(List<String> labels) {
        return new PlannedScenario(scenario, plan.withMetrics(labels), limits, endpointLimits);
    }

    /** The limits that it sets for a cost; none if that belongs to another scenario. */
    public List<Limit> limitsOf(Cost cost) {
        if (cost.scenario().name().equals(scenario.name())) {
            return limits;
        }
        Optional<ServiceRow> row = ownRow(cost);
        return endpointLimits.stream()
                .filter(limit -> row.isPresent() && isMeantFor(limit, row.get()))
                .map(ScopedLimit::limit)
                .toList();
    }

    /** A failure for each pattern of the {@link #endpointLimits} that matches no result, unless the service itself has failed. */
    public List<Failed> unmatchedEndpoints(List<ScenarioResult> results) {
        List<String> rows = new ArrayList<>();
        for (Judged judged : new Report(results, false).judged()) {
            ownRow(judged.cost()).ifPresent(row -> rows.add(row.name()));
        }
        List<Failed> failures = new ArrayList<>();
        String reason = "it has limits, but the load did not reach it. Check the load, or use one of these names: "
                + String.join(", ", rows);
        for (String pattern : ScopedLimit.unmatched(endpointLimits, rows)) {
            String name = new ServiceRow(scenario.name(), pattern).scenario();
            boolean reported =
                    results.stream().anyMatch(result -> result.scenario().equals(name));
            if (!rows.isEmpty() && !reported) {
                failures.add(new Failed(name, reason));
            }
        }
        return failures;
    }

    private Optional<ServiceRow> ownRow(Cost cost) {
        return cost.serviceRow().filter(row -> row.service().equals(scenario.name()) && !row.isTotal());
    }

    /** Whether a limit applies to a row of a service. A limit for all endpoints is not meant for the background. */
    private static boolean isMeantFor(ScopedLimit limit, ServiceRow row) {
        Glob pattern = limit.scenarios();
        return pattern.matches(row.name())
                && (row.isEndpoint() || !pattern.pattern().equals("*"))
                && !limit.isMeantForParentOf(row.name());
    }
}
