package dev.postage.gradle;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.UUID;
import org.gradle.api.Action;
import org.gradle.api.Task;
import org.gradle.api.file.FileCollection;

/**
 * Keeps Gradle from reusing a test run that recorded a baseline. Gradle files that run under the inputs it started with, so once
 * the new baseline is deleted, the task would be up to date or come from the cache, and nothing would be recorded.
 *
 * <p>A marker file stands for each state of the baselines that a run has changed. Markers are kept outside the build directory,
 * because the build cache also survives {@code clean}.
 */
final class RecordingGuard {
    private final FileCollection baselines;
    private final File markers;
    private final String owner;
    private String stateBefore = "";

    private RecordingGuard(FileCollection baselines, File markers, String owner) {
        this.baselines = baselines;
        this.markers = markers;
        this.owner = owner;
    }

    static void attach(Task test, FileCollection baselines, File markers) {
        String owner = test.getProject().getRootProject().getName() + test.getPath();
        RecordingGuard guard = new RecordingGuard(baselines, markers, owner);
        test.getOutputs().upToDateWhen(task -> !new File(markers, guard.state()).exists());
        test.doFirst("Note Postage's baselines", guard.new Before());
        test.doLast("Note whether Postage recorded a baseline", guard.new After());
    }

    /** A digest of the task's name and its baselines. */
    private String state() {
        StringBuilder content = new StringBuilder(owner);
        for (File file : new TreeSet<>(baselines.getFiles())) {
            try {
                content.append(file.getName()).append(UUID.nameUUIDFromBytes(Files.readAllBytes(file.toPath())));
            } catch (IOException e) {
                throw new UncheckedIOException("Could not read the baseline " + file, e);
            }
        }
        return UUID.nameUUIDFromBytes(content.toString().getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    private final class Before implements Action<Task> {
        @Override
        public void execute(Task task) {
            stateBefore = state();
        }
    }

    private final class After implements Action<Task> {
        @Override
        public void execute(Task task) {
            Path marker = markers.toPath().resolve(stateBefore);
            try {
                if (state().equals(stateBefore)) {
                    Files.deleteIfExists(marker);
                } else {
                    Files.createDirectories(markers.toPath());
                    Files.write(marker, new byte[0]);
                }
            } catch (IOException e) {
                throw new UncheckedIOException("Could not update " + marker, e);
            }
        }
    }
}
