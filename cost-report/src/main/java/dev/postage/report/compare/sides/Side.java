package dev.postage.report.compare.sides;

import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.config.selection.ScenarioSelection;
import dev.postage.report.cost.Cost;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.verdict.Limit;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A commit or a release, with the programs that are measured on it.
 *
 * @param cases the scenarios or benchmarks; the earlier side may have none
 * @param activation puts this side's files in place, because both sides use the same paths
 */
public record Side(String name, Configuration configuration, List<ConfiguredScenario> cases, Activation activation) {
    /** Checks out a commit or prepares a release. */
    public interface Activation {
        void run() throws LaunchException, IOException, InterruptedException;
    }

    /** Keeps only the cases that pass the filter. */
    public Side where(Predicate<ConfiguredScenario> filter) {
        return new Side(name, configuration, cases.stream().filter(filter).toList(), activation);
    }

    /** Keeps only the cases that produced these costs. An endpoint belongs to its service. */
    public Side producing(Collection<Cost> costs) {
        Set<String> names = costs.stream()
                .map(cost -> cost.serviceRow()
                        .map(ServiceRow::service)
                        .orElse(cost.scenario().name()))
                .collect(Collectors.toSet());
        return where(each -> names.contains(each.name()));
    }

    ConfiguredScenario caseOf(Cost cost) {
        return producing(List.of(cost)).cases.getFirst();
    }

    /** The limits that the configuration sets for a cost. */
    List<Limit> limitsOf(Cost cost) {
        return caseOf(cost).planned().limitsOf(cost);
    }

    ScenarioSelection selection() {
        return new ScenarioSelection(configuration, cases);
    }
}
