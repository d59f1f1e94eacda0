package dev.postage.junit.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A baseline holds under every launcher and on every machine. */
@Tag("ci")
class LaunchersIT {
    private static final String SAMPLE = "dev.postage.junit.samples.LauncherCosts";
    private static final String ALLOCATES = "--select-method=" + SAMPLE + "#allocates";

    @TempDir
    private Path project;

    @Test
    void ignoresAssertionsAndLocale() throws IOException, InterruptedException {
        assertThat(run(List.of(), ALLOCATES).out()).contains("1.0 objects, 80.0 bytes per message (exact)");

        Console.Ended elsewhere = run(
                List.of(
                        "-ea",
                        "-Duser.language=de",
                        "-Duser.country",
                        "-Duser.timezone=Asia/Tokyo",
                        "-Dfile.encoding=ISO-8859-1",
                        "--add-opens=java.base/java.lang=ALL-UNNAMED"),
                ALLOCATES);
        assertThat(elsewhere.exitCode()).as(elsewhere.out()).isZero();
        assertThat(elsewhere.out()).contains("1.0 objects, 80.0 bytes per message");

        Console.Ended grown = run(List.of("-ea", "-Duser.language=ja", "-Dmore.arrays=1"), ALLOCATES);
        assertThat(grown.exitCode()).isEqualTo(1);
        assertThat(grown.out()).contains("2.0 objects per message found, at most 1.0 expected");
    }

    @Test
    void usesTheSettingsThatATestNeedsAndKeepsThemInItsBaseline() throws IOException, InterruptedException {
        List<String> turkish = List.of("-Duser.language=tr", "-Duser.country=US", "-Duser.timezone=UTC");
        String test = "--select-method=" + SAMPLE + "#needsTurkish";
        Console.Ended recorded = run(turkish, test);
        assertThat(recorded.exitCode()).as(recorded.out()).isZero();
        assertThat(recorded.out())
                .containsPattern("Measured with -Duser.language=tr.*, because the test fails without");

        Console.Ended compared = run(turkish, test);
        assertThat(compared.exitCode()).as(compared.out()).isZero();
        assertThat(compared.out()).containsPattern("Measured with -Duser.language=tr.*, as its baseline was");
    }

    @Test
    void passesConfigurationParametersOnInParallelMode() throws IOException, InterruptedException {
        Files.createDirectories(project.resolve("src/test"));
        Console.Ended ended = new Console(project, Map.of())
                .run(
                        List.of(),
                        ALLOCATES,
                        "--config=frame.size=400",
                        "--config=junit.jupiter.execution.parallel.enabled=true",
                        "--config=junit.jupiter.execution.parallel.mode.default=concurrent");
        assertThat(ended.exitCode()).as(ended.out()).isZero();
        assertThat(ended.out()).contains("1.0 objects, 416.0 bytes per message");
    }

    private Console.Ended run(List<String> options, String test) throws IOException, InterruptedException {
        Files.createDirectories(project.resolve("src/test"));
        return new Console(project, Map.of()).run(options, test);
    }
}
