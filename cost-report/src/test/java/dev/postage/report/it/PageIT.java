package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Effort;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A page without a file to make it from: the scenarios are measured first. */
@Tag("ci")
final class PageIT {
    @TempDir
    private Path folder;

    @Test
    void measuresAndShows() throws Exception {
        Path classes = Path.of("target", "test-classes").toAbsolutePath();
        Files.writeString(folder.resolve("postage.yaml"), """
                schema: 1
                classPath: "%s"
                scenarios:
                  - {name: steps, main: %s, arguments: ["10", "1", "{n}"], delivery: "%2$s#handle", limits: ["blocks<=0"]}
                """.formatted(classes, Effort.class.getName()));
        CommandLineRun run = CommandLineRun.of(folder, "report", "4", "--scenario", "steps", "-o", "page.html")
                .ends(3);
        assertThat(run.out()).containsOnlyOnce("postage.yaml:4\n");
        assertThat(folder.resolve("page.html"))
                .content()
                .contains("<h1>Failed in <code>steps</code>: ", "1 scenario: 1 fail")
                .contains(
                        "Effort.handle(Effort.java:38)", "Most expensive lines, per message", "charged to its callers");
    }
}
