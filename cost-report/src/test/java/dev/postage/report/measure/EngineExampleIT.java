package dev.postage.report.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example in the reference's page on the API. */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@Tag("ci")
final class EngineExampleIT {
    @Test
    void printsTheObjectsOfOneMessage(@TempDir Path folder) throws Exception {
        Matcher example = Pattern.compile("(?s)```java\n(.*?)```")
                .matcher(Files.readString(Path.of("..", "docs", "reference", "api.md")));
        assertThat(example.find()).isTrue();
        Files.writeString(folder.resolve("Measure.java"), example.group(1));
        Path program = Files.writeString(folder.resolve("Import.java"), """
                class Import {
                    static Object kept;

                    public static void main(String[] args) {
                        for (int i = Integer.parseInt(args[0]); i > 0; i--) {
                            kept = new int[][] {{i}, {i}};
                        }
                    }
                }
                """);
        ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-d", folder.resolve("classes").toString(), program.toString());

        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), "Measure.java")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualToIgnoringNewLines("3.0 objects per message");
        assertThat(process.waitFor()).isZero();
    }
}
