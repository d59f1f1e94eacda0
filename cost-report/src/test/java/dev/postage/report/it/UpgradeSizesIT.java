package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two releases of a library, measured at several sizes. */
@Tag("ci")
final class UpgradeSizesIT {
    /** SnakeYAML copies all that it has read of a word whenever it reads another 1,024 characters. */
    private static final String SOURCE = """
            public class Word {
                static Object parse(String text) { return new org.yaml.snakeyaml.Yaml().load(text); }
                public static void main(String[] arguments) {
                    String text = "x".repeat(1024 * Integer.parseInt(arguments[1]));
                    for (int n = Integer.parseInt(arguments[0]); n > 0; n--) parse(text);
                }
            }
            """;

    @Test
    void namesTheQuadraticLineOfTheLibrary(@TempDir Path folder, @TempDir Path home) throws IOException {
        Files.writeString(folder.resolve("Word.java"), SOURCE);
        String command = "upgrade --at 1,10,20 --sizes 4,8,16,32 --limit *:bytes<=linear --delivery Word#parse"
                + " --sources Word.java org.yaml:snakeyaml 2.1 2.2 -- Word {n} {size}";

        CommandLineRun run = CommandLineRun.of(
                folder, RememberingMaven.install(home), console -> console.execute(command.split(" ")));

        assertThat(run.ends(3).out())
                .containsPattern("bytes,\\s+in\\s+StreamReader\\.update\\(StreamReader\\.java:\\d+\\)");
    }
}
