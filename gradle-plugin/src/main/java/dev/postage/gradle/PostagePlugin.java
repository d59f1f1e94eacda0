package dev.postage.gradle;

import java.io.File;
import java.util.List;
import java.util.function.LongSupplier;
import org.gradle.api.Plugin;
import org.gradle.api.Project;
import org.gradle.api.Task;
import org.gradle.api.file.Directory;
import org.gradle.api.file.DirectoryProperty;
import org.gradle.api.plugins.JavaPluginExtension;
import org.gradle.api.provider.Provider;
import org.gradle.api.provider.ProviderFactory;
import org.gradle.api.tasks.SourceSet;
import org.gradle.api.tasks.TaskContainer;
import org.gradle.api.tasks.TaskProvider;
import org.gradle.api.tasks.testing.Test;
import org.gradle.jvm.toolchain.JavaToolchainService;
import org.gradle.language.base.plugins.LifecycleBasePlugin;
import org.gradle.util.GradleVersion;

/** Adds the tasks for {@code postage.yaml} and for the test suite to a project, and prepares its test tasks for {@code @MessageCost}. */
public final class PostagePlugin implements Plugin<Project> {
    static final String SAVE_BASELINE = "postageSaveBaseline";
    static final String ACCEPT = "postageAccept";

    /** Called by Gradle. */
    public PostagePlugin() {}

    @Override
    public void apply(Project project) {
        GradleSupport.require(GradleVersion.current());
        project.getPluginManager().apply(LifecycleBasePlugin.class);
        PostageExtension extension = project.getExtensions().create("postage", PostageExtension.class);
        TaskContainer tasks = project.getTasks();
        tasks.withType(PostageTask.class).configureEach(task -> configure(task, extension));
        project.getPluginManager().withPlugin("java", java -> useTestRuntime(project));
        tasks.withType(CheckTask.class).configureEach(PostagePlugin::configureCheck);
        tasks.withType(Test.class).configureEach(PostagePlugin::configureTest);
        registerTasks(tasks);
        registerFlame(project);
        // the first registration counts, and an isolated root project is the only one that knows its build directory
        registerReport(project);
        new SuiteTasks(project, extension).register();
    }

    private static void registerTasks(TaskContainer tasks) {
        TaskProvider<CheckTask> check = tasks.register(
                "postageCheck",
                CheckTask.class,
                task -> task.setDescription("Measures the scenarios of postage.yaml and checks their limits."));
        tasks.named(LifecycleBasePlugin.CHECK_TASK_NAME).configure(task -> task.dependsOn(check));
        tasks.register(
                SAVE_BASELINE,
                SaveBaselineTask.class,
                task -> task.setDescription("Saves what the scenarios of postage.yaml cost as the baseline."));
        tasks.register(
                ACCEPT,
                AcceptTask.class,
                task -> task.setDescription("Records the growth that fails postageCheck as intended."));
    }

    /** Each project announces its own task, because an isolated project cannot see the tasks of others. */
    private static void registerFlame(Project project) {
        TaskProvider<FlameTask> flame =
                project.getTasks().register("postageFlame", FlameTask.class, PostagePlugin::configureFlame);
        Provider<? extends Runnable> registry = scenarioRegistry(project);
        project.getGradle().getTaskGraph().whenReady(graph -> {
            FlameTask task = flame.get();
            if (graph.hasTask(task) && task.getEnabled() && !task.getSkip().get()) {
                registry.get().run();
            }
        });
    }

    private static void configure(PostageTask task, PostageExtension extension) {
        Project project = task.getProject();
        Directory directory = project.getLayout().getProjectDirectory();
        task.setGroup(LifecycleBasePlugin.VERIFICATION_GROUP);
        task.getSkip().convention(flag(project, "skip", extension.getSkip()));
        task.getConfig().convention(directory.file(option(project, "config")).orElse(extension.getConfig()));
        task.getBaseline().convention(option(project, "baseline").orElse(extension.getBaseline()));
        task.getArguments().convention(list(project, "arguments", extension.getArguments()));
        task.getCacheDirectory().set(cacheDirectory(project));
        task.onlyIf(self -> !((PostageTask) self).getSkip().get());
        // a scenario may name any of the project's archives
        task.dependsOn(
                project.provider(() -> task.options().configFile().toFile().isFile()
                        ? List.of(LifecycleBasePlugin.ASSEMBLE_TASK_NAME)
                        : List.of()));
    }

    private static void useTestRuntime(Project project) {
        JavaPluginExtension java = project.getExtensions().getByType(JavaPluginExtension.class);
        JavaToolchainService toolchains = project.getExtensions().getByType(JavaToolchainService.class);
        project.getTasks().withType(PostageTask.class).configureEach(task -> {
            task.getClasspath()
                    .from(java.getSourceSets()
                            .named(SourceSet.TEST_SOURCE_SET_NAME)
                            .map(SourceSet::getRuntimeClasspath));
            task.getJavaLauncher().convention(toolchains.launcherFor(java.getToolchain()));
        });
    }

    private static void configureCheck(CheckTask task) {
        task.getResults().convention(results(task));
        task.mustRunAfter(SAVE_BASELINE, ACCEPT);
        task.getOutputs().upToDateWhen(self -> ((CheckTask) self).canReuseResult());
        ReportedResults.attach(task, task.getResults(), report(task));
    }

    private static void configureFlame(FlameTask task) {
        Project project = task.getProject();
        task.setDescription("Writes a flame graph of one scenario of postage.yaml.");
        task.getScenario().convention(option(project, "scenario"));
        task.getResults().convention(project.getLayout().getBuildDirectory().dir("postage"));
        Provider<ScenarioRegistry> registry = scenarioRegistry(project);
        Provider<? extends LongSupplier> announced = registry;
        // unlike map(), this makes the configuration cache store the number, which a later build's registry does not
        // have
        task.getProjects().set(project.provider(() -> announced.get().getAsLong()));
        task.usesService(registry);
        task.useRegistry(registry);
    }

    private static Provider<ScenarioRegistry> scenarioRegistry(Project project) {
        return project.getGradle()
                .getSharedServices()
                .registerIfAbsent("postageScenarios", ScenarioRegistry.class, service -> {});
    }

    private static void configureTest(Test test) {
        Project project = test.getProject();
        TestSettings settings = new TestSettings(test, option(project, "cost"), results(test));
        test.getJvmArgumentProviders().add(settings);
        test.getOutputs().upToDateWhen(task -> !settings.writesBaselines());
        RecordingGuard.attach(test, settings.getBaselines(), new File(cacheDirectory(project), "recordings"));
        ReportedResults.attach(test, settings.getResults(), report(test));
    }

    /** A task's results folder. Each task has its own folder, so that Gradle can track, cache and restore it. */
    static Provider<Directory> results(Task task) {
        return task.getProject().getLayout().getBuildDirectory().dir("postage/" + task.getName());
    }

    /** The service may come from another class loader, so callers use it only through the interfaces of the JDK. */
    static Provider<ReportService> report(Task task) {
        Provider<ReportService> report = registerReport(task.getProject());
        task.usesService(report);
        return report;
    }

    private static Provider<ReportService> registerReport(Project project) {
        return project.getGradle()
                .getSharedServices()
                .registerIfAbsent("postageReport", ReportService.class, service -> {
                    ReportService.Parameters parameters = service.getParameters();
                    parameters.getPage().set(rootBuildDirectory(project).file("postage/report.html"));
                    parameters.getCacheDirectory().set(cacheDirectory(project));
                });
    }

    /**
     * An isolated subproject has to assume the default. A build that moves the root's build directory must therefore
     * apply the plugin to the root project too, or the report stays in {@code build}.
     */
    private static DirectoryProperty rootBuildDirectory(Project project) {
        if (project.getDepth() > 0 && GradleSupport.isIsolated(project)) {
            return project.getObjects()
                    .directoryProperty()
                    .fileValue(new File(project.getRootDir(), Project.DEFAULT_BUILD_DIR_NAME));
        }
        return project.getRootProject().getLayout().getBuildDirectory();
    }

    static File cacheDirectory(Project project) {
        return new File(project.getGradle().getGradleUserHomeDir(), "caches/postage");
    }

    static Provider<Boolean> flag(Project project, String name, Provider<Boolean> inScript) {
        return flag(project, name).orElse(inScript).orElse(false);
    }

    static Provider<Boolean> flag(Project project, String name) {
        return option(project, name).map(value -> value.isEmpty() || Boolean.parseBoolean(value));
    }

    static Provider<List<String>> list(Project project, String name, Provider<List<String>> inScript) {
        return option(project, name)
                .map(value -> value.isEmpty() ? List.<String>of() : List.of(value.split(",", -1)))
                .orElse(inScript);
    }

    static Provider<String> option(Project project, String name) {
        ProviderFactory providers = project.getProviders();
        return providers.systemProperty("postage." + name).orElse(providers.gradleProperty("postage." + name));
    }
}
