package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Effort;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From a program to a build that fails when it costs more. */
@Tag("ci")
final class InitIT {
    private static final String CLASSES =
            Path.of("target", "test-classes").toAbsolutePath().toString();
    private static final String NAME = Effort.class.getName();

    @TempDir
    private Path folder;

    @Test
    void writesLimitsThatHoldAndBreakWithOneMoreObject() throws Exception {
        String[] words = {
            "init",
            "--strict",
            "--at",
            "1,4,8",
            "--delivery",
            NAME + "#handle",
            "--",
            "-cp",
            CLASSES,
            NAME,
            "10",
            "1",
            "{n}"
        };
        CommandLineRun.of(folder, words).ends(0);
        Path file = folder.resolve("postage.yaml");
        String text = Files.readString(file);
        assertThat(text.replace(CLASSES, "classes").replaceAll("Java .*", "Java"))
                .isEqualTo("""
                        # Cost limits per message. 'postage check' measures the scenarios and fails if a limit is broken.
                        schema: 2
                        classPath: [classes]
                        messages: 4  # each scenario runs with 1, 4 and 8

                        scenarios:
                          - name: effort
                            main: %1$s
                            arguments: ["10", "1", "{n}"]  # {n} is the number of messages
                            delivery: %1$s#handle  # one call handles one message
                            limits:  # per message, measured with Java
                              - objects<=1  # 1.0 objects in every run; one more breaks the limit
                              - bytes<=33.6  # 32.0 bytes, plus 5 %% headroom
                              - instructions<=128  # 121.0 instructions, plus 5 %% headroom
                        """.formatted(NAME));

        assertThat(CommandLineRun.of(folder, "bench-code").ends(0).out())
                .containsPattern("pass \\(3 limits and \\d+ default limits\\)");
        Files.writeString(file, text.replace("\"10\", \"1\"", "\"10\", \"2\""));
        assertThat(CommandLineRun.of(folder, "check", "--no-lines").ends(4).out())
                .contains("The input differs from that of baseline main in argument 2.");
        assertThat(CommandLineRun.of(folder, "bench-code", "--no-lines", "--no-baseline")
                        .ends(3)
                        .out())
                .contains("objects<=1 ");

        Files.writeString(file, text + "# the end\n");
        words[words.length - 3] = "20";
        assertThat(CommandLineRun.of(folder, words).ends(0).err()).contains("Added 'effort-2' to postage.yaml");
        assertThat(file).content().startsWith(text + "  - name: effort-2\n").endsWith("# the end\n");
        assertThat(CommandLineRun.of(folder, "check").ends(0).out()).contains("2 scenarios: 2 pass");
    }
}
