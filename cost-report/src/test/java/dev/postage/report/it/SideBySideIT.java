package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.OperatingSystemMXBean;
import dev.postage.report.launch.programs.Jealous;
import dev.postage.report.launch.programs.Messages;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scenarios of a configuration that does not say how many run at once. */
@Tag("ci")
final class SideBySideIT {
    private static final String CONFIGURATION = """
            schema: 2
            messages: 12
            classPath: %1$s
            scenarios:
              - {name: one, main: %2$s, arguments: [%4$s, "{n}"], delivery: %3$s#handle, clock: real}
              - {name: two, main: %2$s, arguments: [%4$s, "{n}"], delivery: %3$s#handle, clock: real}
              - {name: varying, main: %2$s, arguments: [%4$s, "{n}"], delivery: %3$s#handle, clock: real, expect: varies}
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void needsRoomForTwo() {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        assumeTrue(
                system.getAvailableProcessors() > 1 && system.getTotalMemorySize() >= 6L << 30, "no room for two JVMs");
    }

    @Test
    void scenariosThatWriteFilesNeverMeet() throws Exception {
        CommandLineRun run = bench(Jealous.class, "plain").ends(0);

        assertThat(folder.resolve("met")).doesNotExist();
        assertThat(run.out()).containsPattern("one +([0-9.,]+) +1.0 +32.0 .* exact .*\ntwo +\\1 +1.0 +32.0 .* exact ");
        assertThat(run.err()).contains("measuring one on its own", "measuring two on its own");
    }

    @Test
    void scenariosThatKeepToThemselvesRunInParallel() throws Exception {
        assertThat(bench(Messages.class, "plain").ends(0).err()).doesNotContain("on its own");
    }

    @Test
    void reportsAFailureOnceIfItRecursAlone() throws Exception {
        CommandLineRun run = bench(Messages.class, "broken").ends(1);
        assertThat(run.err().lines())
                .filteredOn(line -> line.contains("no message number 1"))
                .hasSize(3);
        assertThat(run.err().lines())
                .filteredOn(line -> line.contains(" on its own, "))
                .hasSize(2);
    }

    private CommandLineRun bench(Class<?> main, String way) throws Exception {
        Path classes = Path.of("target", "test-classes").toAbsolutePath();
        Files.writeString(
                folder.resolve("postage.yaml"),
                CONFIGURATION.formatted(classes, main.getName(), Messages.class.getName(), way));
        return CommandLineRun.of(folder, "bench-code");
    }
}
