package dev.postage.report.compare.extension;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.maven.plugin.MojoExecution;

/**
 * Picks the steps of a module that are left out when the user's own build continues after a failure that the agent has
 * caused. A finished step only runs again if the remaining steps cannot do without that.
 */
final class RepeatedSteps {

    /** These only read what the tests have left, which has changed. */
    private static final Pattern REPORTS = Pattern.compile("jacoco:(report.*|merge|check)|surefire-report:.*-only");

    private final List<MojoExecution> plan;
    private final Predicate<MojoExecution> finished;

    /** @param testsFailed whether the module's tests must run again, even if their steps have finished */
    RepeatedSteps(List<MojoExecution> plan, Predicate<MojoExecution> finished, boolean testsFailed) {
        this.plan = plan;
        this.finished = step -> finished.test(step) && !(testsFailed && TestConfigurer.runsTests(step));
    }

    /**
     * @param setsProperties whether a step has set properties. They may be secrets, so they are not saved
     * @param isRoot whether other modules may read this module's properties
     */
    List<MojoExecution> leftOut(Predicate<MojoExecution> setsProperties, boolean isRoot) {
        boolean needsProperties = isRoot || !plan.stream().allMatch(finished);
        boolean needsServers = plan.stream().anyMatch(step -> TestConfigurer.runsTests(step) && !finished.test(step));
        List<MojoExecution> servers = new NeededSteps(plan, false).servers();
        List<MojoExecution> leftOut = new ArrayList<>();
        for (MojoExecution step : plan) {
            boolean repeats;
            if (servers.contains(step)) {
                repeats = needsServers;
            } else {
                repeats = REPORTS.matcher(NeededSteps.nameOf(step)).matches()
                        || (needsProperties && setsProperties.test(step) && !NeededSteps.publishes(step));
            }
            // siblings only find the classes of a module whose compiler has started, so it is skipped instead
            if (finished.test(step) && !repeats && !compiles(step)) {
                leftOut.add(step);
            }
        }
        return leftOut;
    }

    static boolean compiles(MojoExecution step) {
        return step.getArtifactId().equals("maven-compiler-plugin");
    }
}
