package dev.postage.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MeasuredJdkTest {
    @ParameterizedTest
    @CsvSource({"1.8.0_392, false", "11.0.2, false", "17, true", "25.0.1, true"})
    void usesTheToolchainFromJava17On(String version, boolean used, @TempDir Path home) throws Exception {
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        List<String> lines = new ArrayList<>();
        assertThat(MeasuredJdk.environment(Optional.of(home), new BuildLog(lines::add, lines::add, lines::add)))
                .containsEntry("JAVA_HOME", used ? home.toString() : System.getProperty("java.home"));
        assertThat(lines).hasSize(used ? 0 : 1);
    }
}
