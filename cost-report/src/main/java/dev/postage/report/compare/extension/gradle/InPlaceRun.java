package dev.postage.report.compare.extension.gradle;

import static java.util.stream.Collectors.toList;

import dev.postage.report.compare.extension.shared.CountingArguments;
import dev.postage.report.compare.extension.shared.Exchange;
import dev.postage.report.compare.extension.shared.Reachable;
import dev.postage.report.compare.extension.shared.ShardFilter;
import java.io.File;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gradle.api.Project;
import org.gradle.api.Task;
import org.gradle.api.execution.TaskExecutionGraph;
import org.gradle.api.provider.Provider;
import org.gradle.api.tasks.SourceSet;
import org.gradle.api.tasks.testing.Test;
import org.gradle.testing.jacoco.tasks.JacocoCoverageVerification;

/** A run of the team's own build, which gets the agent and the shard, and is otherwise left alone. */
final class InPlaceRun {

    private static final Pattern AGENT = Pattern.compile("-javaagent:(.*?\\.jar)");

    private final GradleBuild build;
    private final List<String> words;
    private final ProjectReporter reporter;
    private final Set<Test> prepared = ConcurrentHashMap.newKeySet();

    InPlaceRun(GradleBuild build) {
        this.build = build;
        this.words = build.gradle().getStartParameter().getTaskNames();
        this.reporter = new ProjectReporter(build);
    }

    void install() {
        build.whenPlanned(graph -> {
            build.guard(() -> prepare(graph));
            Projects.report(build.root(), "reactor", "");
        });
    }

    private void prepare(TaskExecutionGraph graph) {
        Project start = startingProject();
        if (words.isEmpty()) {
            Projects.reportEach(start, "goal", start.getDefaultTasks());
        }
        List<String> given =
                TaskArguments.given(words.isEmpty() ? start.getDefaultTasks() : words, Exchange.setting("tests"));
        List<Task> tasks = graph.getAllTasks().stream().filter(Task::getEnabled).collect(toList());
        List<Test> tests = tasks.stream()
                .filter(Test.class::isInstance)
                .map(Test.class::cast)
                .collect(toList());
        if (Exchange.isSet("shard")) {
            keepShard(graph, tests);
        }
        build.whenFinished(() -> tasks.forEach(reporter::reportFailure));
        ProjectPlan plan = new ProjectPlan(build, graph, start.getAllprojects(), given);
        for (Project project : plan.built()) {
            reporter.describe(project, graph, given);
            for (SourceSet set : BenchmarkSets.of(project)) {
                Projects.report(
                        project,
                        "benchmarks",
                        set.getJava().getDestinationDirectory().get().getAsFile());
            }
        }
        tests.stream().filter(test -> plan.tests(test.getProject())).forEach(test -> countWhenDue(test, tests));
        build.whenFinished(() -> tasks.stream()
                .filter(task -> !(task instanceof Test) && plan.built().contains(task.getProject()))
                .filter(task -> task.getState().getExecuted())
                .forEach(reporter::reportJdk));
    }

    private Project startingProject() {
        File folder = build.gradle().getStartParameter().getCurrentDir();
        return build.root().getAllprojects().stream()
                .filter(project -> project.getProjectDir().equals(folder))
                .findFirst()
                .orElse(build.root());
    }

    /** A coverage rule needs all the tests that it covers, and so belongs to the first shard. */
    private static void keepShard(TaskExecutionGraph graph, List<Test> tests) {
        boolean first = ShardFilter.requested().isFirst();
        Set<Project> covered = new HashSet<>();
        for (Task rule : graph.getAllTasks()) {
            if (rule.getEnabled() && rule instanceof JacocoCoverageVerification) {
                Set<Task> needed = Reachable.from(Collections.singleton(rule), graph::getDependencies);
                needed.stream().filter(Test.class::isInstance).forEach(test -> covered.add(test.getProject()));
                covered.add(rule.getProject());
                rule.onlyIf(task -> first);
            }
        }
        for (Test test : tests) {
            TestTaskFilters.allowNoTests(test);
            TestTaskFilters.keepShard(test, covered.contains(test.getProject()));
        }
    }

    /**
     * Attaches the agent just before a test task runs. In {@code onlyIf}, the class path is complete, and Gradle has
     * not yet looked for earlier results.
     */
    private void countWhenDue(Test test, List<Test> tests) {
        test.onlyIf(task -> {
            if (prepared.add(test)) {
                build.guard(() -> count(test, tests));
            }
            return true;
        });
    }

    private void count(Test test, List<Test> tests) {
        // a task that an earlier run has finished has no actions
        if (test.getActions().isEmpty() || test.getCandidateClassFiles().isEmpty()) {
            return;
        }
        Project project = test.getProject();
        boolean wanted = CountingArguments.areWanted(project.getProjectDir(), test.getPath());
        Optional<String> obstacle = wanted ? obstacle(test) : Optional.empty();
        if (obstacle.isPresent()) {
            Projects.report(project, "uncounted", test.getPath() + " " + obstacle.get());
            return;
        }
        if (TestToolchains.usesOtherJdk(test, tests)) {
            Projects.report(project, "other-jdk", test.getPath());
            return;
        }
        reporter.reportJdk(test);
        TestTaskReporter.follow(build, test);
        if (failsAfterRetry(test)) {
            Projects.report(project, "retries-fail", "");
        }
        if (wanted) {
            AgentProvider.attach(build, test, Collections.emptyList());
            build.whenStarted(test, () -> Projects.report(project, "counting", test.getPath()));
        }
    }

    /** Why adding the agent is not enough to count a task's tests; continues the task's path. */
    private static Optional<String> obstacle(Test test) {
        int version = Integer.parseInt(test.getJavaVersion().getMajorVersion());
        if (version < CountingArguments.OLDEST_JAVA) {
            return Optional.of("runs on Java " + version);
        }
        if (test.getClasspath().getFiles().stream()
                .anyMatch(entry -> entry.getName().startsWith("jazzer"))) {
            return Optional.of("runs with Jazzer");
        }
        if (hasAgent(test, "postage.*")) {
            return Optional.of("has Postage's agent already");
        }
        return hasAgent(test, "(kover|intellij-coverage).*")
                ? Optional.of("runs with Kover's agent")
                : Optional.empty();
    }

    private static boolean hasAgent(Test test, String jarName) {
        return test.getAllJvmArgs().stream()
                .map(AGENT::matcher)
                .anyMatch(agent ->
                        agent.lookingAt() && new File(agent.group(1)).getName().matches(jarName));
    }

    /** Asks Gradle's own plugin for retries, and Develocity's. */
    private static boolean failsAfterRetry(Test test) {
        Object ofGradle = test.getExtensions().findByName("retry");
        Object ofDevelocity = GroovyProperties.find(test.getExtensions().findByName("develocity"), "testRetry");
        return Stream.of(ofGradle, ofDevelocity)
                .map(retry -> (Provider<?>) GroovyProperties.find(retry, "failOnPassedAfterRetry"))
                .anyMatch(fails -> fails != null && Objects.equals(fails.getOrNull(), true));
    }
}
