package dev.postage.gradle;

import dev.postage.plugin.CountsFolder;
import dev.postage.plugin.PostageException;
import dev.postage.plugin.StackSize;
import dev.postage.plugin.TestAgent;
import java.io.File;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.gradle.api.Action;
import org.gradle.api.Task;
import org.gradle.api.file.Directory;
import org.gradle.api.provider.Provider;
import org.gradle.api.tasks.Input;
import org.gradle.api.tasks.testing.Test;
import org.gradle.process.CommandLineArgumentProvider;

/**
 * Attaches the agent to the JVMs of a test task. The counts go to the task's results folder, which is one of its outputs and is
 * emptied before each run. Paths are not inputs, so the task can come from the build cache of another machine; the agent's jar is
 * an input through the plugin's class path.
 */
final class SuiteAgent implements CommandLineArgumentProvider {
    private final File jarCache;
    private final Provider<File> jdk;
    private final Provider<Directory> counts;
    private final Provider<Directory> classCache;
    private final Provider<String> options;
    private final String stackSize;
    private final TestFolders folders;

    private SuiteAgent(Test test, Provider<String> options) {
        this.jarCache = PostagePlugin.cacheDirectory(test.getProject());
        this.jdk = jdkOf(test);
        this.counts = PostagePlugin.results(test);
        this.classCache = test.getProject().getLayout().getBuildDirectory().dir("tmp/postage/" + test.getName());
        this.options = options;
        this.folders = new TestFolders(test);
        this.stackSize = StackSize.option(String.valueOf(test.getJvmArgs()));
    }

    /**
     * The JDK that a test task runs on. In Gradle 7, a task without a toolchain has no launcher, and runs its own
     * executable or else Gradle's JDK.
     */
    private static Provider<File> jdkOf(Test test) {
        Provider<File> withoutLauncher = test.getProject()
                .provider(test::getExecutable)
                .map(java -> Path.of(java, "..", "..").normalize().toFile())
                .orElse(new File(System.getProperty("java.home")));
        return test.getJavaLauncher().isPresent()
                ? test.getJavaLauncher()
                        .map(launcher ->
                                launcher.getMetadata().getInstallationPath().getAsFile())
                : withoutLauncher;
    }

    static void attach(Test test, Provider<String> options) {
        SuiteAgent agent = new SuiteAgent(test, options);
        test.getJvmArgumentProviders().add(agent);
        // not in doFirst, because the folder is emptied after that
        test.doLast("Describe the build for Postage", agent.new Describe());
        test.doFirst("Prepare Postage's agent", agent.new Prepare());
    }

    @Input
    public Provider<String> getOptions() {
        return options;
    }

    @Override
    public Iterable<String> asArguments() {
        return Stream.concat(Stream.of(agent().argument(), stackSize), TestAgent.JIT_OPTIONS.stream())
                .toList();
    }

    private TestAgent agent() {
        return new TestAgent(
                EmbeddedCommand.jar(jarCache.toPath()),
                jdk.get().toPath(),
                new CountsFolder(path(counts.get())),
                path(classCache.get()),
                options.get());
    }

    private static Path path(Directory directory) {
        return directory.getAsFile().toPath();
    }

    private final class Describe implements Action<Task> {
        @Override
        public void execute(Task task) {
            try {
                folders.describe((Test) task).writeTo(new CountsFolder(path(counts.get())));
            } catch (PostageException e) {
                throw PostageTask.failure(e);
            }
        }
    }

    private final class Prepare implements Action<Task> {
        @Override
        public void execute(Task task) {
            try {
                agent().prepare();
            } catch (PostageException e) {
                throw PostageTask.failure(e);
            }
        }
    }
}
