package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReportCommandTest {
    private static final Path RESULT =
            Path.of("src/test/resources/report/changed.json").toAbsolutePath();

    @TempDir
    private Path folder;

    @Test
    void writesAPageOfWhatWasMeasuredWithLinksToFlameGraphs() throws Exception {
        Path flames = Files.createDirectory(folder.resolve("flame graphs"));
        for (String name : new String[] {"raw.html", "framework-bytes.html", "framework.svg", "other.html"}) {
            Files.createFile(flames.resolve(name));
        }
        TestConsole console = new TestConsole(folder, Map.of());
        int code = console.execute("report", RESULT.toString(), "--link-flames", "flame graphs", "-o", "page.html");
        assertThat(console.err()).isEqualTo("Wrote page.html\n");
        assertThat(code).as("exit code of the measurement").isEqualTo(3);
        assertThat(folder.resolve("page.html"))
                .content()
                .contains("<a href=\"./flame%20graphs/raw.html\">Flame graph</a>")
                .contains("<a href=\"./flame%20graphs/framework-bytes.html\">Flame graph: bytes</a>")
                .doesNotContain("framework.svg", "other.html");
    }
}
