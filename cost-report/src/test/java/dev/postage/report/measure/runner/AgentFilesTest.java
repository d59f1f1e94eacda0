package dev.postage.report.measure.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentFilesTest {
    @TempDir
    private Path folder;

    private AgentFiles files;

    @BeforeEach
    void write() throws IOException {
        files = AgentFiles.in(folder);
        Files.writeString(files.counts(), "counts");
        Files.writeString(files.instrumented(), "woven");
    }

    @Test
    void aColdStartReusesNothingFromEarlierRuns() throws LaunchException {
        files.deleteInstrumented();
        assertThat(files.instrumented()).doesNotExist();
    }

    @Test
    void longerRunsReuseTheClassesOfTheColdStart() throws LaunchException {
        files.deleteCounts();
        assertThat(files.instrumented()).exists();
        assertThat(files.counts()).doesNotExist();
    }

    @Test
    void namesTheFileThatCannotBeDeleted() throws IOException {
        Files.delete(files.instrumented());
        Files.createDirectories(files.instrumented().resolve("full"));
        assertThatThrownBy(() -> files.deleteInstrumented())
                .isInstanceOf(LaunchException.class)
                .hasMessageStartingWith("cannot delete " + files.instrumented() + ": ");
    }
}
