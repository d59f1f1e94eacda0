package dev.postage.gradle;

import dev.postage.plugin.CountsFolder;
import dev.postage.plugin.PostageException;
import dev.postage.plugin.SuiteCommands;
import dev.postage.plugin.SuiteOptions;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.inject.Inject;
import org.gradle.api.DefaultTask;
import org.gradle.api.file.DirectoryProperty;
import org.gradle.api.file.ProjectLayout;
import org.gradle.api.provider.ListProperty;
import org.gradle.api.provider.Property;
import org.gradle.api.provider.Provider;
import org.gradle.api.tasks.Internal;
import org.gradle.api.tasks.TaskAction;
import org.gradle.work.DisableCachingByDefault;

/** A task that reads the counts of a project's test tasks. Its options default to {@link PostageExtension}. */
@DisableCachingByDefault(because = "Each subclass decides for itself")
public abstract class SuiteTask extends DefaultTask {
    private Provider<? extends Function<String, Optional<File>>> currentResults;

    /** Called by Gradle. */
    protected SuiteTask() {}

    /** See {@link PostageExtension#getBaseline}. */
    @Internal
    public abstract Property<String> getBaseline();

    /** See {@link PostageExtension#getStrict}. */
    @Internal
    public abstract Property<Boolean> getStrict();

    /** See {@link PostageExtension#getTestArguments}. */
    @Internal
    public abstract ListProperty<String> getArguments();

    /** The paths of the test tasks. */
    @Internal
    protected abstract ListProperty<String> getTestPaths();

    /** Where {@code postage.jar} is unpacked. */
    @Internal
    protected abstract DirectoryProperty getCacheDirectory();

    /** Provided by Gradle. */
    @Inject
    @SuppressWarnings("JavaxInjectOnAbstractMethod") // Gradle implements the getter
    protected abstract ProjectLayout getLayout();

    /** @param results gives the results folder for the path of a task, unless this build has skipped the task */
    final void useResults(Provider<? extends Function<String, Optional<File>>> results) {
        this.currentResults = results;
    }

    /** Called by Gradle. */
    @TaskAction
    public void execute() {
        try {
            List<CountsFolder> counts = counts();
            if (counts.isEmpty()) {
                getLogger()
                        .lifecycle(
                                "Nothing to do: no tests ran in {}",
                                getTestPaths().get());
                return;
            }
            Path directory = getLayout().getProjectDirectory().getAsFile().toPath();
            SuiteOptions options = new SuiteOptions(
                    directory,
                    Optional.ofNullable(getBaseline().getOrNull()),
                    Optional.ofNullable(getStrict().getOrNull()),
                    getArguments().get());
            run(new SuiteCommands(
                    EmbeddedCommand.in(getCacheDirectory().get(), directory, getLogger()), options, counts));
        } catch (PostageException e) {
            throw PostageTask.failure(e);
        }
    }

    abstract void run(SuiteCommands suite) throws PostageException;

    private List<CountsFolder> counts() throws PostageException {
        List<CountsFolder> folders = new ArrayList<>();
        for (String test : getTestPaths().get()) {
            Optional<CountsFolder> folder =
                    currentResults.get().apply(test).map(results -> new CountsFolder(results.toPath()));
            if (folder.isPresent() && !folder.get().isEmpty()) {
                folders.add(folder.get());
            }
        }
        return folders;
    }
}
