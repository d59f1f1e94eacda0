package dev.postage.gradle;

import dev.postage.plugin.PluginOptions;
import dev.postage.plugin.PostageException;
import dev.postage.plugin.ScenarioCommands;
import java.nio.file.Path;
import java.util.Optional;
import javax.inject.Inject;
import org.gradle.api.DefaultTask;
import org.gradle.api.GradleException;
import org.gradle.api.file.ConfigurableFileCollection;
import org.gradle.api.file.DirectoryProperty;
import org.gradle.api.file.ProjectLayout;
import org.gradle.api.file.RegularFileProperty;
import org.gradle.api.provider.ListProperty;
import org.gradle.api.provider.Property;
import org.gradle.api.tasks.Classpath;
import org.gradle.api.tasks.Input;
import org.gradle.api.tasks.Internal;
import org.gradle.api.tasks.TaskAction;
import org.gradle.api.tasks.VerificationException;
import org.gradle.jvm.toolchain.JavaLauncher;
import org.gradle.work.DisableCachingByDefault;

/** A task that works on the scenarios of a project's {@code postage.yaml}. Its options default to {@link PostageExtension}. */
@DisableCachingByDefault(because = "Each subclass decides for itself")
public abstract class PostageTask extends DefaultTask {
    /** Called by Gradle. */
    protected PostageTask() {}

    /** See {@link PostageExtension#getSkip}. */
    @Internal
    public abstract Property<Boolean> getSkip();

    /** See {@link PostageExtension#getConfig}. */
    @Internal
    public abstract RegularFileProperty getConfig();

    /** See {@link PostageExtension#getBaseline}. */
    @Input
    @org.gradle.api.tasks.Optional
    public abstract Property<String> getBaseline();

    /** See {@link PostageExtension#getArguments}. */
    @Input
    public abstract ListProperty<String> getArguments();

    /** The class path of scenarios that have none of their own. Default: the runtime class path of the tests. */
    @Classpath
    public abstract ConfigurableFileCollection getClasspath();

    /** The JDK on which the scenarios are measured. Default: the project's toolchain. */
    @Internal
    public abstract Property<JavaLauncher> getJavaLauncher();

    /** Where {@code postage.jar} is unpacked. */
    @Internal
    protected abstract DirectoryProperty getCacheDirectory();

    /** Provided by Gradle. */
    @Inject
    @SuppressWarnings("JavaxInjectOnAbstractMethod") // Gradle implements the getter
    protected abstract ProjectLayout getLayout();

    /** Called by Gradle. */
    @TaskAction
    public void execute() {
        try {
            run(scenarios());
        } catch (PostageException e) {
            throw failure(e);
        }
    }

    /** The exception that fails a task. */
    static RuntimeException failure(PostageException e) {
        return e.isVerdict()
                ? new VerificationException(e.getMessage())
                : new GradleException(e.getMessage(), e.getCause());
    }

    abstract void run(ScenarioCommands scenarios) throws PostageException;

    final ScenarioCommands scenarios() {
        PluginOptions options = options();
        Optional<Path> toolchain = Optional.ofNullable(getJavaLauncher().getOrNull())
                .map(launcher ->
                        launcher.getMetadata().getInstallationPath().getAsFile().toPath());
        return new ScenarioCommands(
                EmbeddedCommand.in(getCacheDirectory().get(), options.directory(), getLogger()),
                options,
                getClasspath().getAsPath(),
                toolchain);
    }

    final PluginOptions options() {
        return new PluginOptions(
                getLayout().getProjectDirectory().getAsFile().toPath(),
                Optional.ofNullable(getConfig().getOrNull())
                        .map(file -> file.getAsFile().toPath()),
                Optional.ofNullable(getBaseline().getOrNull()),
                getArguments().get());
    }
}
