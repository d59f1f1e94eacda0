package dev.postage.report.measure.runner;

import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import java.util.List;

/**
 * What the JVM of one run is started with.
 *
 * @param program the plan's program with its placeholders filled in
 * @param options the agent options that only this run has
 * @param realDate whether the program gets the real date from its start
 */
record RunOrder(ScenarioPlan plan, Program program, long deliveries, List<String> options, boolean realDate) {
    /** Another run of the same scenario, which must not need a broker. */
    RunOrder with(long otherDeliveries, List<String> otherOptions) {
        return new RunOrder(plan, plan.programFor(otherDeliveries), otherDeliveries, otherOptions, realDate);
    }
}
