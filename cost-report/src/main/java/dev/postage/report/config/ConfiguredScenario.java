package dev.postage.report.config;

import dev.postage.report.cost.Scenario;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.PlannedScenario;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.ScopedLimit;
import java.util.List;
import java.util.Optional;

/**
 * A scenario as it is configured.
 *
 * @param scenario what the report needs to know about it
 * @param plan how it is run
 * @param limits in the order of the file
 * @param byDefault whether it is measured if no scenario is named; true unless it has {@code default: false}
 * @param clock the clock that the file sets for it, if any
 * @param endpointLimits the limits on the rows of a service, by patterns for their names
 */
public record ConfiguredScenario(
        Scenario scenario,
        ScenarioPlan plan,
        List<Limit> limits,
        boolean byDefault,
        Optional<Clock> clock,
        List<ScopedLimit> endpointLimits) {

    public ConfiguredScenario {
        limits = List.copyOf(limits);
        endpointLimits = List.copyOf(endpointLimits);
    }

    /** Its name, unique in the file. */
    public String name() {
        return scenario.name();
    }

    /** This scenario in the form that the engine takes. */
    public PlannedScenario planned() {
        return new PlannedScenario(scenario, plan, limits, endpointLimits);
    }
}
