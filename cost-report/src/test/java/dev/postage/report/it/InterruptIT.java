package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command line on Ctrl-C, which reaches every process of its group. */
@Tag("ci")
final class InterruptIT {
    /** The main class of the JVM that weaves the classes of the JDK, which is done once on each machine. */
    private static final String WEAVER = "dev.postage.agent.JdkClassPreloader";

    @TempDir
    private Path folder;

    @Test
    void endsWithoutAWordWhenAChildDiesOfItFirst() throws Exception {
        Process command = start();
        ProcessHandle weaver = Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> command.children().filter(InterruptIT::weaves).findFirst(), found -> found.isPresent())
                .orElseThrow();
        interrupt(Long.toString(weaver.pid()));
        weaver.onExit().get(1, TimeUnit.MINUTES);
        interrupt("-" + command.pid());
        assertThat(command.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(folder.resolve("printed")).isEmptyFile();
        assertThat(command.exitValue()).isEqualTo(128 + 2);
        assertThat(folder.resolve("temporary")).isEmptyDirectory();
    }

    /** In a group of its own, with a cache that is empty. */
    private Process start() throws IOException {
        Path temporary = Files.createDirectory(folder.resolve("temporary"));
        ProcessBuilder command = new ProcessBuilder(
                        "env",
                        // a shell lets what it starts in the background ignore the signal
                        "--default-signal=INT",
                        "setsid",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + temporary,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "count",
                        "--",
                        "-cp",
                        ".",
                        "Never",
                        "{n}")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("printed").toFile());
        command.environment().put("POSTAGE_CACHE", folder.resolve("cache").toString());
        return command.start();
    }

    private static boolean weaves(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "cmdline"))
                    .contains(WEAVER);
        } catch (IOException ended) {
            return false;
        }
    }

    private static void interrupt(String processes) throws IOException, InterruptedException {
        List<String> kill = List.of("/bin/sh", "-c", "kill -s INT -- " + processes);
        assertThat(new ProcessBuilder(kill).inheritIO().start().waitFor()).isZero();
    }
}
