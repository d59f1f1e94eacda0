package dev.postage.report.compare.extension;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.maven.plugin.MojoExecution;

/**
 * Picks the steps that a copy of the build needs in order to test a module. Any other step could publish the copy's
 * code over that of the user's own build.
 */
final class NeededSteps {

    private static final Pattern PACKAGERS = Pattern.compile("(jar|war|ear|ejb|rar|shade|assembly|source|javadoc|dokka"
            + "|resources|dependency|build-helper|bundle|bnd|moditect|plugin|proguard|appassembler|flatten):.*"
            + "|spring-boot:(repackage|process-aot)|quarkus:build");
    /** These goals are often bound before the tests, which can do with what the user's own build has published. */
    private static final Pattern PUBLISHERS = Pattern.compile("install:install|(deploy|jib|release):.*"
            + "|(docker|dockerfile|k8s|oc):(build|tag)|spring-boot:build-image.*|.*:(docker|push|publish|upload).*");

    private static final Pattern SET_UP = Pattern.compile("\\bstart|Start|\\bup\\b");
    private static final Pattern TEAR_DOWN = Pattern.compile("(?i)stop|down\\b|kill|undeploy");

    private final List<MojoExecution> plan;
    private final boolean hasIntegrationTests;
    private final boolean needsPackage;

    /** @param used whether a sibling or a scenario may use the module's package */
    NeededSteps(List<MojoExecution> plan, boolean used) {
        this.plan = plan;
        this.hasIntegrationTests = plan.stream()
                .anyMatch(step ->
                        TestConfigurer.runsTests(step) && !Phases.of(step).equals("test"));
        this.needsPackage = used || hasIntegrationTests;
    }

    /** The steps that are not needed, in the order of the plan. */
    List<MojoExecution> others() {
        return plan.stream().filter(step -> !isNeeded(step)).collect(Collectors.toList());
    }

    /** The needed steps that start the servers of the tests, fill them and stop them. */
    List<MojoExecution> servers() {
        List<MojoExecution> servers = new ArrayList<>();
        boolean started = false;
        for (MojoExecution step : plan) {
            String phase = Phases.of(step);
            boolean isOther = TestConfigurer.runsTests(step) || phase.endsWith("package") || !isNeeded(step);
            started |= !isOther && (starts(step) || phase.equals("pre-integration-test"));
            // a goal on the command line may do anything
            if (started && !isOther && (!phase.isEmpty() || starts(step) || stops(step))) {
                servers.add(step);
            }
        }
        return servers;
    }

    private boolean isNeeded(MojoExecution step) {
        if (publishes(step)) {
            return false;
        }
        // BuildPlanner has already chosen among the goals on the command line
        if (TestConfigurer.runsTests(step) || step.getSource() == MojoExecution.Source.CLI) {
            return true;
        }
        // what the tests have needed must not be left running
        boolean stops = stops(step);
        boolean beforeTests = plan.subList(plan.indexOf(step), plan.size()).stream()
                .anyMatch(later ->
                        TestConfigurer.runsTests(later) && Phases.of(later).equals(Phases.of(step)));
        switch (Phases.of(step)) {
            case "test":
                return beforeTests || stops;
            case "prepare-package":
            case "package":
                return stops || (needsPackage && isPackager(step));
            case "pre-integration-test":
                return hasIntegrationTests;
            case "post-integration-test":
                return hasIntegrationTests && (stops || hasPrepared(step));
            case "integration-test":
                return beforeTests || (stops && hasIntegrationTests);
            case "verify":
                return stops && hasIntegrationTests;
            case "install":
            case "deploy":
                return false;
            default:
                return Phases.leadsToTests(Phases.of(step)) || nameOf(step).startsWith("compiler:") || stops;
        }
    }

    static boolean publishes(MojoExecution step) {
        return PUBLISHERS.matcher(nameOf(step)).matches();
    }

    private static boolean starts(MojoExecution step) {
        return SET_UP.matcher(step.getGoal() + " " + step.getExecutionId()).find();
    }

    private static boolean stops(MojoExecution step) {
        return TEAR_DOWN.matcher(step.getGoal() + " " + step.getExecutionId()).find();
    }

    /**
     * Whether a step's plugin has run in {@code pre-integration-test}. A plugin that has prepared the integration tests
     * probably cleans up after them.
     */
    private boolean hasPrepared(MojoExecution step) {
        return plan.stream()
                .anyMatch(earlier -> Phases.of(earlier).equals("pre-integration-test")
                        && earlier.getArtifactId().equals(step.getArtifactId()));
    }

    /** Whether a step that is left out could have made something that tests or scenarios miss. */
    boolean mayBeMissed(MojoExecution step) {
        String phase = Phases.of(step);
        if (publishes(step)) {
            return true;
        }
        if (phase.endsWith("package")) {
            return needsPackage;
        }
        // nothing tells what a step in a custom phase is for
        return !phase.matches("test|.*integration-test|verify|install|deploy");
    }

    /**
     * Whether a step packages the module. Maven names the steps of a packaging, such as {@code bundle} or {@code hpi},
     * after their goals.
     */
    private static boolean isPackager(MojoExecution step) {
        return step.getExecutionId().equals("default-" + step.getGoal())
                || PACKAGERS.matcher(nameOf(step)).matches();
    }

    /** A step's plugin and goal, such as {@code jar:jar}. */
    static String nameOf(MojoExecution step) {
        return step.getArtifactId().replaceAll("^maven-|(-maven)?-plugin$", "") + ":" + step.getGoal();
    }
}
