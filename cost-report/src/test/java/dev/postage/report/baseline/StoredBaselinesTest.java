package dev.postage.report.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.sample.StoredRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writing a released baseline again gives the same text, so reading it has lost nothing. */
final class StoredBaselinesTest {
    private static final Path BASELINES = StoredRelease.FOLDER.resolve("baselines");

    @Test
    void readsSizesAndServicesWhole() throws IOException {
        Path file = BASELINES.resolve("main.txt");

        assertThat(BaselineWriter.text(BaselineReader.read(file))).isEqualTo(Files.readString(file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"suite", "snapshot"})
    void readsTestsAndRequestsWhole(String name) throws IOException {
        Path file = BASELINES.resolve(name + ".tests");

        assertThat(SuiteFileWriter.text(BaselineReader.readSuite(name, file))).isEqualTo(Files.readString(file));
    }
}
