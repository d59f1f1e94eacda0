package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Heap;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A measured program has the heap that its options ask for, in whatever way they do. */
@Tag("ci")
final class HeapIT {
    private static final String CLASSES =
            Path.of("target", "test-classes").toAbsolutePath().toString();

    @TempDir
    private Path folder;

    private String counted(String variable, String option) throws Exception {
        return CommandLineRun.of(
                        folder,
                        "count",
                        "--varies",
                        "--no-lines",
                        "--show-output",
                        "--at",
                        "1,2",
                        "--env",
                        variable,
                        "--",
                        option,
                        "-cp",
                        CLASSES,
                        Heap.class.getName(),
                        "{n}")
                .ends(0)
                .err();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:MaxRAMPercentage=7", "-XX:MaxRAMFraction=15", "-XX:MaxRAM=1500m"})
    void aShareOfTheMemoryIsWhatItIsWithoutPostage(String option) throws Exception {
        String greatest = plain(option).replaceFirst(".* to ", "").strip();
        Assumptions.assumeFalse(greatest.isEmpty(), "this release has no such option");
        assertThat(greatest).matches("[0-9]+ bytes");
        assertThat(counted("A=b", option)).contains("heap of " + greatest.replace(" bytes", "") + " to " + greatest);
    }

    @Test
    void keepsToTheMachinesCapAndStillMatchesABaselineFromElsewhere() throws Exception {
        assertThat(capped("-Xmx4g", "--save-baseline=main")).contains("to 1073741824 bytes");
        assertThat(capped("-Xmx64m", "--baseline=main")).contains("to 67108864 bytes");
    }

    private String capped(String cap, String baseline) throws IOException {
        return CommandLineRun.of(
                        folder,
                        Map.of("JDK_JAVA_OPTIONS", cap),
                        console -> console.execute(
                                "count",
                                baseline,
                                "--no-lines",
                                "--show-output",
                                "--at=1,2",
                                "--",
                                "-cp",
                                CLASSES,
                                Heap.class.getName(),
                                "{n}"))
                .ends(0)
                .err();
    }

    private static String plain(String option) throws IOException {
        List<String> words = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        words.addAll(List.of(option, "-XX:+UseSerialGC", "-cp", CLASSES, Heap.class.getName()));
        Process process = new ProcessBuilder(words)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void optionsInAFileAndInAVariableCountToo() throws Exception {
        Files.writeString(folder.resolve("options"), "# small\n-Xmx96m -XX:+UseParallelGC\n");
        assertThat(counted("A=b", "@options")).contains("heap of 100663296 to 100663296 bytes");
        assertThat(counted("JAVA_TOOL_OPTIONS=-Xmx64m -XX:+UseParallelGC", "-Dx=y"))
                .contains("heap of 67108864 to 67108864 bytes");
    }
}
