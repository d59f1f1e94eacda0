package dev.postage.report.profile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cli.TestConsole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SavedRecordingTest {
    private static final Path RECORDING = Path.of("src/test/resources/profile/hot.jfr");

    @TempDir
    private Path folder;

    private TestConsole console;

    @BeforeEach
    void copyRecording() throws IOException {
        console = new TestConsole(folder, Map.of());
        Files.copy(RECORDING, folder.resolve("hot.jfr"));
    }

    @Test
    void drawsTheExecutionSamples() {
        assertThat(console.execute("flame", "hot.jfr", "-o", "out.collapsed")).isZero();

        assertThat(folder.resolve("out.collapsed"))
                .content()
                .contains(".spins(long) ")
                .doesNotContain("new byte[]");
    }

    @Test
    void drawsTheAllocationsOnRequest() {
        assertThat(console.execute("flame", "hot.jfr", "--metric", "bytes", "-o", "out.collapsed"))
                .isZero();

        assertThat(folder.resolve("out.collapsed"))
                .content()
                .contains(".allocates()")
                .doesNotContain(".spins(long) ");
    }

    @Test
    void comparesARecordingOnlyWithAnother() throws IOException {
        Files.writeString(folder.resolve("cpu.txt"), "Shop.main 7");

        assertThat(console.execute("flame", "--diff", "hot.jfr", "hot.jfr")).isZero();
        assertThat(console.execute("flame", "--diff", "cpu.txt", "hot.jfr")).isEqualTo(2);
        assertThat(console.err()).contains("do not count the same thing");
    }

    @Test
    void saysThatARecordingIsTruncated() throws IOException {
        Files.write(folder.resolve("cut.jfr"), Arrays.copyOf(Files.readAllBytes(RECORDING), 1_000));

        assertThat(console.execute("flame", "cut.jfr")).isEqualTo(1);
        assertThat(console.err()).contains("cut.jfr is not a complete Flight Recorder recording");
    }
}
