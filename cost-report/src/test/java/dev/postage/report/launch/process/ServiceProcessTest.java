package dev.postage.report.launch.process;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
final class ServiceProcessTest {
    @Test
    void reportsItsExitWhileAProcessKeepsThePipeOpen(@TempDir Path folder) throws Exception {
        List<String> words = List.of("/bin/sh", "-c", "sleep 600 & printf $! > pid; sleep 1; exit 7");
        try (ServiceProcess service = ServiceProcess.start("shop", new Command(words, new TreeMap<>(), folder))) {
            assertThatThrownBy(() -> service.awaitReady(Duration.ofMinutes(2)))
                    .hasMessageContaining("exited with code 7");
        } finally {
            ProcessHandle.of(Long.parseLong(Files.readString(folder.resolve("pid"))))
                    .ifPresent(ProcessHandle::destroy);
        }
    }
}
