package dev.postage.report.launch.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class ToolProcessTest {
    /** The pause lets the reader block on the pipe, which keeps the JDK from closing it. The result is the same without. */
    @Test
    @Timeout(120)
    void returnsAllOutputWhileAProcessKeepsThePipeOpen() throws Exception {
        String script = "sleep 600 & echo $!; seq 100000; printf last; sleep 1; exit 7";
        try (ToolProcess tool = new ToolProcess(new ProcessBuilder("sh", "-c", script).start())) {
            List<String> lines =
                    new String(tool.await(), StandardCharsets.UTF_8).lines().toList();

            assertThat(ProcessHandle.of(Long.parseLong(lines.get(0))).map(ProcessHandle::destroy))
                    .contains(true);
            assertThat(lines).hasSize(100_002).endsWith("100000", "last");
            assertThat(tool.exitCode()).isEqualTo(7);
        }
    }
}
