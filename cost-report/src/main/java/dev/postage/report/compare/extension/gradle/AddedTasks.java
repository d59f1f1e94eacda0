package dev.postage.report.compare.extension.gradle;

import static java.util.stream.Collectors.toList;

import dev.postage.report.compare.extension.shared.Exchange;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.gradle.api.Project;
import org.gradle.api.file.FileCollection;
import org.gradle.api.tasks.testing.Test;

/** The two tasks that Postage adds to a project in a copy of the build. Not thread-safe. */
final class AddedTasks {

    private static final Pattern RUNS_JAR = Pattern.compile("\\bjar:");

    private final GradleBuild build;
    private final Project project;
    private final boolean ordinary = Exchange.setting("tests").contains("ordinary");

    // both are set when Gradle plans the build, and must not change once tasks are disabled
    private List<Test> described;
    private FileCollection benchmarks;

    AddedTasks(GradleBuild build, Project project) {
        this.build = build;
        this.project = project;
    }

    void register() {
        project.getTasks().register(TaskArguments.TESTS, task -> task.dependsOn((Callable<?>) this::tests));
        project.getTasks().register(TaskArguments.DESCRIBE, task -> {
            task.dependsOn((Callable<?>) this::neededToDescribe);
            task.doLast(new TaskStep(this::describe));
        });
    }

    /** Ordinary tests are what {@code gradle test} runs, or else the first test task. Others may need a database. */
    private List<?> tests() {
        if (!ordinary) {
            return Exchange.isSet("tests") ? build.testTasks(project) : Collections.emptyList();
        }
        return project.getTasks().getNames().contains("test")
                ? Collections.singletonList(project.getTasks().named("test"))
                : firstTestTask();
    }

    private List<Test> firstTestTask() {
        return build.testTasks(project).stream().limit(1).collect(toList());
    }

    private List<Object> neededToDescribe() throws IOException {
        if (described == null) {
            described = testsToDescribe();
            benchmarks = BenchmarkSets.classPath(project);
        }
        List<Object> needed = new ArrayList<>();
        for (Test test : described) {
            needed.add(test.getClasspath());
            needed.add(test.getTestClassesDirs());
        }
        if (scenarioRunsJar()) {
            needed.add(project.getTasks().matching(task -> task.getName().equals("assemble")));
        }
        needed.add(benchmarks);
        if (Projects.isListed("compiled", project)) {
            needed.add(project.getTasks().matching(task -> task.getName().equals("classes")));
        }
        return needed;
    }

    private List<Test> testsToDescribe() {
        boolean usesPostage = Projects.hasScenarios(project)
                || Projects.declaredNames(project).contains("postage-junit");
        if (Exchange.isSet("scenarios") && (usesPostage || !ordinary)) {
            return build.testTasks(project);
        }
        // a task that runs describes itself
        return Exchange.isSet("tests") && !Exchange.isSet("only") ? Collections.emptyList() : firstTestTask();
    }

    /** Whether a scenario runs the project's jar, such as the one that Spring Boot builds. */
    private boolean scenarioRunsJar() throws IOException {
        if (!Projects.hasScenarios(project)) {
            return false;
        }
        byte[] scenarios = Files.readAllBytes(project.file("postage.yaml").toPath());
        return RUNS_JAR.matcher(new String(scenarios, StandardCharsets.UTF_8)).find();
    }

    private void describe() {
        described.forEach(TestTaskReporter::describe);
        Projects.reportEach(
                project, "benchmarks", benchmarks.filter(File::exists).getFiles());
    }
}
