package dev.postage.gradle;

import dev.postage.plugin.GeneratedFiles;
import dev.postage.plugin.PostageException;
import java.io.File;
import java.util.function.BiConsumer;
import org.gradle.api.Action;
import org.gradle.api.GradleException;
import org.gradle.api.Task;
import org.gradle.api.file.Directory;
import org.gradle.api.provider.Provider;
import org.gradle.api.specs.Spec;

/**
 * Registers a task's results with the {@link ReportService} if they are valid in this build. That is so when the task runs, even
 * if it fails, and when it is up to date or comes from the cache, but not when it is skipped or never reached.
 */
final class ReportedResults implements Action<Task>, Spec<Task> {
    private final Provider<Directory> results;
    private final Provider<? extends BiConsumer<String, File>> report;

    private ReportedResults(Provider<Directory> results, Provider<? extends BiConsumer<String, File>> report) {
        this.results = results;
        this.report = report;
    }

    static void attach(Task task, Provider<Directory> results, Provider<? extends BiConsumer<String, File>> report) {
        ReportedResults hook = new ReportedResults(results, report);
        task.getOutputs().upToDateWhen(hook);
        task.doFirst("Delete Postage's old results", hook);
    }

    /** Gradle asks this before it reuses the task's outputs, and it is the only callback that such a task gets. */
    @Override
    public boolean isSatisfiedBy(Task task) {
        register(task);
        return true;
    }

    /** Runs before the task's own work, so that tests which were deleted or renamed leave no results behind. */
    @Override
    public void execute(Task task) {
        for (GeneratedFiles kind : GeneratedFiles.values()) {
            try {
                kind.deleteIn(results.get().getAsFile().toPath());
            } catch (PostageException e) {
                throw new GradleException(e.getMessage(), e.getCause());
            }
        }
        register(task);
    }

    private void register(Task task) {
        report.get().accept(task.getPath(), results.get().getAsFile());
    }
}
