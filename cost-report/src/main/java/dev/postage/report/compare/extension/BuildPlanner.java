package dev.postage.report.compare.extension;

import dev.postage.report.compare.extension.shared.Exchange;
import java.io.File;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.maven.AbstractMavenLifecycleParticipant;
import org.apache.maven.MavenExecutionException;
import org.apache.maven.execution.BuildFailure;
import org.apache.maven.execution.BuildSummary;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.project.MavenProject;

/** Cuts a build down to the modules, phases and plugins that the tests need, and reports how each module ended. */
public final class BuildPlanner extends AbstractMavenLifecycleParticipant {
    /** Plugins that check, tidy or sign, and make nothing that a test could use. */
    private static final Pattern CHECKS =
            Pattern.compile("maven-(checkstyle|pmd|enforcer|gpg|invoker)-plugin|apache-rat-plugin|forbiddenapis"
                    + "|(spotless|spotbugs|findbugs|animal-sniffer|japicmp|revapi|modernizer|formatter|fmt|impsort|sortpom|spring-javaformat"
                    + "|ktlint|detekt|qulice|duplicate-finder|license|rewrite|prettier|tidy|xml-format|googleformatter"
                    + "|git-code-format|editorconfig|cleanthat|(glassfish-)?copyright|whitespace|jalopy)-maven-plugin"
                    + "|maven-(license|java-formatter|jalopy)-plugin|mvn-scalafmt.*|(dependency-check|pitest)-maven");

    /** These compiler plugins would compile everything once more when some modules are tested again. */
    private static final Pattern COMPILERS = Pattern.compile("(kotlin|scala)-maven-plugin");

    /** Goals on the command line that compile or run tests, or start and stop the servers for them. */
    private static final Pattern TEST_GOALS =
            Pattern.compile("(.*:)?(maven-)?(resources|compiler|surefire|failsafe)(-plugin)?:.*|.*:(start|stop).*");
    /** Marks the modules whose tests run. */
    static final String TESTED = "postage.tested";

    /** Maven creates it. */
    public BuildPlanner() {}

    @Override
    public void afterSessionStart(MavenSession session) {
        Exchange.report(new File("").getAbsoluteFile(), "loaded", "");
    }

    @Override
    public void afterProjectsRead(MavenSession session) throws MavenExecutionException {
        if ("concurrent".equals(session.getRequest().getBuilderId())) {
            // this builder of Maven 4 would run every step without asking the PlanListener
            session.getRequest().setBuilderId("multithreaded");
        }
        if (Exchange.isSet("counterparts")) {
            keepCounterparts(session);
        }
        Reactor reactor = new Reactor(session);
        Exchange.report(session.getProjects().get(0).getBasedir(), "reactor", "");
        List<MavenProject> selected = reactor.matching(module -> Exchange.isSet("counterparts")
                ? Exchange.lists("counterparts", module.getBasedir())
                : Exchange.setting("folder").stream().allMatch(Exchange.folderOf(module.getBasedir())::startsWith));
        boolean scenarios = Exchange.isSet("scenarios")
                && selected.stream().anyMatch(module -> new File(module.getBasedir(), "postage.yaml").isFile());
        List<MavenProject> tested = tested(reactor, selected);
        List<MavenProject> built = Exchange.isSet("whole") || Exchange.isSet("counterparts")
                ? session.getProjects()
                : reactor.neededFor(scenarios ? selected : tested);
        selected.forEach(module -> Exchange.report(module.getBasedir(), "selected", ""));
        tested.stream()
                .filter(module -> Exchange.admits("only", module.getBasedir()))
                .forEach(module -> module.setContextValue(TESTED, true));
        if (Exchange.isSet("in-place")) {
            // the other modules are built too, but the base will lack them
            built.forEach(BuildPlanner::describe);
            reportDefaultGoals(session);
        } else {
            cutDown(session, built, scenarios);
        }
    }

    private static void reportDefaultGoals(MavenSession session) {
        MavenProject top = session.getTopLevelProject();
        if (session.getGoals().isEmpty() && top.getDefaultGoal() != null) {
            Stream.of(top.getDefaultGoal().trim().split("\\s+", -1))
                    .forEach(goal -> Exchange.report(top.getBasedir(), "goal", goal));
        }
    }

    private static void cutDown(MavenSession session, List<MavenProject> built, boolean scenarios)
            throws MavenExecutionException {
        session.setProjects(built);
        List<String> goals = goals(session.getGoals(), scenarios);
        session.getGoals().stream()
                .filter(goal -> Phases.isGoal(goal) && !goals.contains(goal))
                .forEach(goal -> Exchange.report(session.getTopLevelProject().getBasedir(), "left-out", goal));
        session.getRequest().setGoals(goals);
        for (MavenProject module : session.getProjects()) {
            if (!new ModuleReporter(module).buildsInCheckout()) {
                throw new MavenExecutionException(ModuleReporter.OUTSIDE, module.getFile());
            }
            describe(module);
            module.getBuildPlugins().stream()
                    .filter(plugin -> isUnneeded(plugin.getArtifactId(), scenarios))
                    .forEach(plugin -> plugin.setExecutions(new ArrayList<>()));
        }
    }

    /** Maven needs a project to build, even if all the wanted ones are new. */
    private static void keepCounterparts(MavenSession session) {
        Reactor all = new Reactor(session);
        List<MavenProject> kept = all.matching(module -> module.isExecutionRoot()
                || Exchange.lists("counterparts", module.getBasedir())
                || Exchange.lists("compiled", module.getBasedir()));
        session.setProjects(Exchange.isSet("also-make") ? all.neededFor(kept) : kept);
    }

    private static List<MavenProject> tested(Reactor reactor, List<MavenProject> selected) {
        if (Exchange.isSet("modules")) {
            return reactor.matching(module -> Exchange.lists("modules", module.getBasedir()));
        }
        List<MavenProject> reached = reactor.reachedFrom(Exchange.setting("changed"));
        List<MavenProject> tested = reactor.matching(module -> selected.contains(module) && reached.contains(module));
        if (tested.isEmpty()) {
            return selected;
        }
        selected.stream()
                .filter(module ->
                        !tested.contains(module) && !module.getPackaging().equals("pom"))
                .forEach(module -> Exchange.report(module.getBasedir(), "unreached", ""));
        return tested;
    }

    /**
     * Ends the user's phases with the tests, and drops each goal that could do something else with the compiled code.
     */
    private static List<String> goals(List<String> given, boolean scenarios) {
        String phase = scenarios || Exchange.isSet("whole") ? "package" : "test";
        List<String> goals = new ArrayList<>();
        boolean compiled = false;
        for (String goal : given) {
            if (Phases.isGoal(goal)) {
                boolean prepares = !compiled && pluginsOf(goal).noneMatch(name -> isUnneeded(name, scenarios));
                if (prepares || TEST_GOALS.matcher(goal).matches()) {
                    goals.add(goal);
                }
            } else if (!goal.matches("(pre-|post-|before:|after:)?(clean|site|site-deploy)")) {
                boolean publishes = goal.matches("(before:|after:)?(install|deploy)|(after:)?(all|each)");
                goals.add(publishes ? "verify" : goal.replaceFirst("^test$", phase));
                compiled |= !goal.matches("(before:|after:)?(validate|initialize|(generate-|process-)?(re)?sources)");
            }
        }
        if (!compiled && goals.stream().noneMatch(TEST_GOALS.asPredicate())) {
            // no goal leads to the tests, so the others have nothing to prepare
            goals = new ArrayList<>(Collections.singletonList(phase));
        }
        if (scenarios) {
            // resolves the class path of a module that has no tests
            goals.addAll(Exchange.setting("class-path-goal"));
        }
        return goals;
    }

    /** The plugins that a goal such as {@code checkstyle:check} may belong to. */
    private static Stream<String> pluginsOf(String goal) {
        String prefix = goal.substring(0, goal.indexOf(':'));
        return Stream.of("maven-" + prefix + "-plugin", prefix + "-maven-plugin", prefix + "-plugin");
    }

    /** Whether a plugin can be skipped. A scenario may run a distribution that contains the Javadoc. */
    private static boolean isUnneeded(String name, boolean scenarios) {
        boolean optional = CHECKS.matcher(name).matches()
                || (!scenarios && name.matches("maven-javadoc-plugin|dokka-maven-plugin"));
        return (optional && !Exchange.isSet("plain"))
                || (Exchange.isSet("modules") && COMPILERS.matcher(name).matches());
    }

    private static void describe(MavenProject module) {
        Exchange.report(module.getBasedir(), "output", module.getBuild().getDirectory());
        Exchange.report(module.getBasedir(), "tests", module.getBuild().getTestOutputDirectory());
        module.getDependencies()
                .forEach(dependency -> Exchange.report(module.getBasedir(), "declared", dependency.getArtifactId()));
    }

    @Override
    public void afterSessionEnd(MavenSession session) {
        for (MavenProject module : session.getProjects()) {
            InPlaceListener.after(module);
            ModuleProgress.of(module).end(session);
            new ModuleReporter(module).reportModel();
            BuildSummary summary = session.getResult().getBuildSummary(module);
            if (summary instanceof BuildFailure) {
                String reason =
                        String.valueOf(((BuildFailure) summary).getCause().getMessage());
                if (!reason.matches("(?s)[^\n]*:maven-(surefire|failsafe)-plugin:.*")) {
                    Exchange.report(module.getBasedir(), "broken", reason);
                } else if (!Exchange.isSet("in-place")
                        || Pattern.compile(Exchange.value("crash"))
                                .matcher(reason)
                                .find()) {

                    Exchange.report(module.getBasedir(), "crashed", reason);
                } else {
                    // in place, a failed test ends the module's build too
                    Exchange.report(module.getBasedir(), "tests-failed", "");
                }
            } else if (summary == null) {
                Exchange.report(module.getBasedir(), "broken", "");
            }
            if (module.getPlugin("org.apache.maven.plugins:maven-failsafe-plugin") != null
                    && session.getGoals().stream().noneMatch(goal -> goal.matches(".*(verify|integration-test).*"))) {
                Exchange.report(module.getBasedir(), "other-tests", "verify");
            }
        }
    }
}
