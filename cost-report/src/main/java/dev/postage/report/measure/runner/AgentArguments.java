package dev.postage.report.measure.runner;

import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.launch.AgentOptions;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.ScenarioPlan;
import java.util.ArrayList;
import java.util.List;

/**
 * The options of the agent in the runs of one scenario.
 *
 * @param files where the agent writes and reads
 * @param jdk the patched and instrumented classes that the JVM starts with
 */
record AgentArguments(AgentOptions agent, ScenarioPlan plan, AgentFiles files, PatchedJdk jdk) {

    /**
     * The flag that loads the agent.
     *
     * @param deliveries how many are planned
     * @param realDate whether the program is known to need the real date
     * @param further options that only this run has
     */
    String flag(long deliveries, boolean realDate, List<String> further) {
        List<String> options = new ArrayList<>();
        options.add("out=" + files.counts());
        plan.rules().deliveryPoints().forEach(deliveryPoint -> options.add("delivery=" + deliveryPoint));
        if (plan.hasDeliveryPoint() || !plan.rules().inside().isEmpty()) {
            options.add("expect=" + deliveries);
        }
        if (!agent.byPath() && plan.mayGuessLoop()) {
            options.add("iterations=" + deliveries);
        }
        plan.rules().inside().forEach(method -> options.add("inside=" + method));
        plan.rules().excluded().forEach(pattern -> options.add("exclude=" + pattern));
        plan.rules().countedMetrics().forEach(label -> options.add("metrics=" + label));
        if (plan.rules().threads().namesRequests()) {
            options.add("requests=threads");
        }
        options.addAll(further);
        // Postage owns this JVM, so it may fix the seeds that come from the clock and from addresses
        options.add("pin=on");
        if (jdk.hasWorkClock(plan.program())) {
            options.add("clock=" + Clock.WORK);
        }
        // both values have the same length, so that the JVM allocates the same for its arguments
        options.add(realDate ? "date=real" : "date=auto");
        options.add("contacts=" + files.contacts());
        if (agent.byPath()) {
            options.add(agent.wholeRun() || !plan.hasDeliveryPoint() ? "tree=on" : "tree=deliveries");
        }
        options.add("woven=" + files.instrumented());
        if (!new JavaArguments(plan.program().words()).mayAffectCompilers()) {
            options.add("jdk=" + jdk.instrumented());
        }
        return JavaArguments.agentFlag(agent.jar(), options);
    }
}
