package dev.postage.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A folder with a program, {@code postage.jar} and a name that has to be written in another way in a URL. */
class ForeignFolderIT {
    private static final String PROGRAM = """
            public class Import {
                static Object last;

                public static void main(String[] arguments) {
                    for (int n = Integer.parseInt(arguments[0]); n > 0; n--) {
                        last = new byte[84];
                    }
                }
            }
            """;

    private static final String CONFIGURATION = """
            schema: 1
            classPath: classes
            scenarios: [{name: import, main: Import, arguments: "{n}"}]
            """;

    @TempDir
    private static Path parent;

    private static PostageJar postage;

    @BeforeAll
    static void makeProgram() throws IOException {
        postage = PostageJar.in(parent, "fünf+ein Ordner");
        Path source = Files.writeString(postage.folder().resolve("Import.java"), PROGRAM);
        String classes = postage.folder().resolve("classes").toString();
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-d", classes, source.toString()))
                .isZero();
        Files.writeString(postage.folder().resolve("postage.yaml"), CONFIGURATION);
    }

    @Tag("ci")
    @Test
    void measuresAProgramThere() throws Exception {
        String printed = postage.java(
                0, "-jar", "postage.jar", "count", "--at", "20,40", "--", "-cp", "classes", "Import", "{n}");
        // an array of 84 bytes behind a head of 16, rounded up to 8
        assertThat(printed).containsPattern("Import +\\d+\\.0 +1\\.0 +104\\.0 .* exact +counted");
    }

    @Tag("ci")
    @Test
    void drawsAFlameGraphThere() throws Exception {
        postage.java(0, "-jar", "postage.jar", "flame", "import", "50", "-o", "import.collapsed");
        assertThat(Files.readAllLines(postage.folder().resolve("import.collapsed")))
                .anyMatch(line -> line.matches(".*Import.main.* \\d+"));
    }

    @Test
    void readsMessagesThere() throws Exception {
        Files.write(postage.folder().resolve("message.hex"), List.of("005375a00161"));
        assertThat(postage.java(0, "-jar", "postage.jar", "amqp", "inspect", "--json", "--hex-lines", "message.hex"))
                .isEqualTo(
                        "{\"ok\":true,\"body\":\"data\",\"bare\":[0,6],\"sections\":[{\"name\":\"data\",\"offset\":0,"
                                + "\"length\":6}]}\n");
    }

    @Test
    void saysItsVersion() throws Exception {
        assertThat(postage.java(0, "-jar", "postage.jar", "--version"))
                .matches("postage \\d+\\.\\d+\\.\\d+(-SNAPSHOT)?\n");
    }

    @Test
    void saysWhereBenchmarksAreThatItDoesNotBring() throws Exception {
        assertThat(postage.java(1, "-jar", "postage.jar", "bench-codec", "--quick"))
                .startsWith("postage: the benchmarks are not installed next to ")
                .endsWith("postage.jar. Unpack the release archive, which includes them, and run its postage script\n");
    }
}
