package dev.postage.gradle;

import java.util.List;
import org.gradle.api.Project;
import org.gradle.api.Task;
import org.gradle.api.execution.TaskExecutionGraph;
import org.gradle.api.provider.Provider;
import org.gradle.api.tasks.TaskContainer;
import org.gradle.api.tasks.TaskProvider;
import org.gradle.api.tasks.testing.Test;
import org.gradle.language.base.plugins.LifecycleBasePlugin;

/** Adds the tasks that check and save the costs of a project's tests, and attaches the agent in builds that need the counts. */
final class SuiteTasks {
    static final String SAVE_BASELINE = "postageSaveTestBaseline";
    private static final String CHECK = "postageCheckTests";
    private static final String DEFAULT_TEST = "test";

    private final Project project;
    private final PostageExtension extension;
    private final Provider<Boolean> skip;
    private final Provider<Boolean> countTests;

    SuiteTasks(Project project, PostageExtension extension) {
        this.project = project;
        this.extension = extension;
        this.skip = PostagePlugin.flag(project, "skip", extension.getSkip());
        this.countTests = PostagePlugin.flag(project, "countTests", extension.getCountTests());
    }

    void register() {
        TaskContainer tasks = project.getTasks();
        tasks.withType(SuiteTask.class).configureEach(this::configure);
        tasks.register(
                SAVE_BASELINE,
                SaveTestBaselineTask.class,
                task -> task.setDescription("Runs the tests and saves what they cost as the baseline."));
        TaskProvider<CheckTestsTask> check = tasks.register(CHECK, CheckTestsTask.class, SuiteTasks::configureCheck);
        tasks.named(LifecycleBasePlugin.CHECK_TASK_NAME)
                .configure(
                        task -> task.dependsOn(project.provider(() -> countTests.get() ? List.of(check) : List.of())));
        project.getGradle().getTaskGraph().whenReady(this::attachAgent);
    }

    private void configure(SuiteTask task) {
        task.setGroup(LifecycleBasePlugin.VERIFICATION_GROUP);
        task.getBaseline().convention(PostagePlugin.option(project, "baseline").orElse(extension.getBaseline()));
        task.getStrict().convention(PostagePlugin.flag(project, "strict").orElse(extension.getStrict()));
        task.getArguments().convention(PostagePlugin.list(project, "testArguments", extension.getTestArguments()));
        task.getTestPaths()
                .set(project.provider(() -> tests().stream().map(Task::getPath).toList()));
        task.getCacheDirectory().set(PostagePlugin.cacheDirectory(project));
        task.useResults(PostagePlugin.report(task));
        task.dependsOn(project.provider(this::tests));
        // the configuration cache stores what the lambda captures, and it cannot store a project
        Provider<Boolean> skipped = skip;
        task.onlyIf(self -> !skipped.get());
    }

    private static void configureCheck(CheckTestsTask task) {
        task.setDescription("Runs the tests and checks what they cost against their baseline.");
        task.getResults().convention(PostagePlugin.results(task));
        task.mustRunAfter(SAVE_BASELINE);
        ReportedResults.attach(task, task.getResults(), PostagePlugin.report(task));
    }

    /** This comes after all plugins and scripts, so the agent follows JaCoCo's in whichever order the plugins are applied. */
    private void attachAgent(TaskExecutionGraph graph) {
        boolean needed = countTests.get()
                || project.getTasks().withType(SuiteTask.class).stream().anyMatch(graph::hasTask);
        if (needed && !skip.get()) {
            Provider<String> options = PostagePlugin.option(project, "agentOptions")
                    .orElse(extension.getAgentOptions())
                    .orElse("");
            tests().stream().filter(graph::hasTask).forEach(test -> SuiteAgent.attach(test, options));
        }
    }

    private List<Test> tests() {
        List<String> names = PostagePlugin.list(project, "testTasks", extension.getTestTasks())
                .get();
        if (names.isEmpty()
                && project.getTasks().withType(Test.class).getNames().contains(DEFAULT_TEST)) {
            names = List.of(DEFAULT_TEST);
        }
        return names.stream()
                .map(name -> project.getTasks().named(name, Test.class).get())
                .toList();
    }
}
