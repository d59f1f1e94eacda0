package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Hot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Samples of a program whose messages spend their time in one method and allocate in another. */
final class ProfileIT {
    private static final String CONFIGURATION = """
            schema: 1
            messages: 12
            classPath: %1$s
            scenarios:
              - {name: hot, main: %2$s, arguments: ["{n}"], delivery: %2$s#handle, threads: [main]}
            """;

    /** About a second of work. A number spares the runs that find out how many messages fit into a time. */
    private static final String MESSAGES = "300000";

    private static final String CLASSES =
            Path.of("target", "test-classes").toAbsolutePath().toString();

    @TempDir
    private Path folder;

    @BeforeEach
    void writeConfiguration() throws IOException {
        Files.writeString(folder.resolve("postage.yaml"), CONFIGURATION.formatted(CLASSES, Hot.class.getName()));
    }

    private String profile(String... options) throws Exception {
        List<String> words = new ArrayList<>(List.of("profile", "hot", MESSAGES, "-o", "hot.collapsed"));
        words.addAll(List.of(options));
        return CommandLineRun.of(folder, words.toArray(String[]::new)).ends(0).out();
    }

    private String hottest() throws IOException {
        String path = hottestPath();
        return path.substring(path.lastIndexOf(';') + 1);
    }

    private String hottestPath() throws IOException {
        String line = Files.readAllLines(folder.resolve("hot.collapsed")).stream()
                .max(Comparator.comparingLong(each -> Long.parseLong(each.substring(each.lastIndexOf(' ') + 1))))
                .orElseThrow();
        return line.substring(0, line.lastIndexOf(' '));
    }

    @Tag("ci")
    @Tag("alone")
    @Test
    void findsWhereAProgramSpendsItsTime() throws Exception {
        String[] words = {
            "profile",
            "--seconds",
            "1",
            "--sampled-only",
            "--threads",
            "main",
            "-o",
            "hot.collapsed",
            "--",
            "-cp",
            CLASSES,
            Hot.class.getName(),
            "{n}"
        };
        CommandLineRun run = CommandLineRun.of(folder, words).ends(0);
        assertThat(run.err()).endsWith("Wrote hot.collapsed\n");
        assertThat(run.out()).contains("Sampled, not exact: ").doesNotContain("What the JIT removed");
        assertThat(hottest()).isEqualTo(Hot.class.getName() + ".spins(long)");
    }

    @Tag("ci")
    @Tag("alone")
    @Test
    void findsWhereBytesAreAllocatedAndHoldsThemToTheExactCount() throws Exception {
        // the JIT cannot remove an array that a field keeps
        assertThat(profile("--event", "alloc"))
                .contains("the bytecode of a message allocates 1,016.0 bytes in 1.0 objects, counted exactly");
        assertThat(hottestPath()).endsWith(";" + Hot.class.getName() + ".allocates();new_byte[]");
    }

    @Tag("ci")
    @Tag("alone")
    @Test
    void usesTheFlightRecorderWhereAsyncProfilerHasNoLibrary() throws Exception {
        assertThat(profileOn("s390x"))
                .contains("by the JDK's Flight Recorder, because async-profiler has no library for ")
                .contains(" on s390x. ");
        assertThat(hottest()).isEqualTo(Hot.class.getName() + ".spins(long)");
    }

    @Tag("ci")
    @Test
    void usesTheFlightRecorderWhereAsyncProfilerDoesNotStart() throws Exception {
        String other = System.getProperty("os.arch").equals("aarch64") ? "amd64" : "aarch64";
        assertThat(profileOn(other))
                .contains("by the JDK's Flight Recorder, because async-profiler does not run here (")
                .contains("libasyncProfiler.so");
    }

    /** Runs the command as if this machine had another processor. */
    private String profileOn(String processor) throws Exception {
        List<String> option = List.of("-Dos.arch=" + processor);
        String[] words = {"profile", "hot", MESSAGES, "--sampled-only", "-o", "hot.collapsed"};
        return CommandLineProcess.start(folder, option, Map.of(), words).ends(0).out();
    }

    @Tag("ci")
    @Test
    void theTerminationSignalLeavesNoProcessOrFile() throws Exception {
        CommandLineProcess run = CommandLineProcess.start(folder, "profile", "hot", "1000000000", "-o", "hot.svg");
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                // the recording of the warm-up is there, and the JVM that would run for days has begun
                .until(() -> recorded() && run.jvms().size() == 1);
        List<ProcessHandle> descendants = run.jvms();
        run.process().destroy();
        run.ends(128 + 15);
        assertThat(descendants).isNotEmpty().noneMatch(ProcessHandle::isAlive);
        assertThat(folder.resolve("hot.svg")).doesNotExist();
    }

    private boolean recorded() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("temporary"))) {
            return files.anyMatch(file -> file.endsWith("flight.jfr"));
        }
    }
}
