package dev.postage.gradle;

import dev.postage.plugin.BuildReport;
import dev.postage.plugin.PostageException;
import java.io.File;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.gradle.api.GradleException;
import org.gradle.api.file.Directory;
import org.gradle.api.file.DirectoryProperty;
import org.gradle.api.file.RegularFileProperty;
import org.gradle.api.logging.Logging;
import org.gradle.api.services.BuildService;
import org.gradle.api.services.BuildServiceParameters;

/**
 * Writes one report for all projects when the build ends, whether it succeeded or not. Tasks register their path and their results
 * folder, from any thread.
 */
public abstract class ReportService
        implements BuildService<ReportService.Parameters>,
                BiConsumer<String, File>,
                Function<String, Optional<File>>,
                AutoCloseable {
    private final Map<String, File> folders = new ConcurrentSkipListMap<>();

    /** The service's configuration. */
    public interface Parameters extends BuildServiceParameters {
        /** The report. */
        RegularFileProperty getPage();

        /** Where {@code postage.jar} is unpacked. */
        DirectoryProperty getCacheDirectory();
    }

    /** Called by Gradle. */
    public ReportService() {}

    @Override
    public void accept(String taskPath, File results) {
        folders.put(taskPath, results);
    }

    /** The results folder of the task with this path; empty if its results are not valid in this build. */
    @Override
    public Optional<File> apply(String taskPath) {
        return Optional.ofNullable(folders.get(taskPath));
    }

    @Override
    public void close() {
        try {
            write(getParameters().getPage().get().getAsFile().toPath());
        } catch (PostageException e) {
            throw new GradleException(e.getMessage(), e.getCause());
        }
    }

    private void write(Path page) throws PostageException {
        Directory cache = getParameters().getCacheDirectory().get();
        BuildReport report = new BuildReport(
                EmbeddedCommand.in(cache, cache.getAsFile().toPath(), Logging.getLogger(ReportService.class)));
        for (Map.Entry<String, File> folder : folders.entrySet()) {
            report.add(folder.getKey(), folder.getValue().toPath(), file -> true);
        }
        if (report.isEmpty()) {
            BuildReport.deletePage(page);
        } else {
            report.writePage(page);
            report.addToJobSummary();
        }
    }
}
