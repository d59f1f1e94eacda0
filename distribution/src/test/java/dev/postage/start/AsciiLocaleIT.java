package dev.postage.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Names with letters that the locale does not know, as in containers and cron jobs, typed where Postage runs on each JDK. */
@Tag("ci")
class AsciiLocaleIT {
    private static final String PROGRAM = """
            public class Größe {
                static Object last;

                public static void main(String[] arguments) {
                    for (int n = Integer.parseInt(arguments[0]); n > 0; n--) {
                        zähle(arguments[1]);
                    }
                }

                static void zähle(String word) {
                    last = new byte[word.length()];
                }
            }
            """;

    private static final String ASCII_PROGRAM = """
            public class Import {
                public static void main(String[] arguments) {
                    System.out.println("LC_ALL is " + System.getenv("LC_ALL"));
                }
            }
            """;

    @TempDir
    private static Path parent;

    private static PostageJar postage;

    @BeforeAll
    static void makeProgram() throws IOException {
        postage = PostageJar.in(parent, "postage");
        Files.copy(Path.of("src/main/release/postage"), postage.folder().resolve("postage"));
        compile("grüße", "Größe", PROGRAM);
        compile("classes", "Import", ASCII_PROGRAM);
        Files.write(postage.folder().resolve("grüße.hex"), List.of("005375a00161"));
    }

    private static void compile(String folder, String name, String program) throws IOException {
        Path source = Files.writeString(postage.folder().resolve(name + ".java"), program);
        String classes = postage.folder().resolve(folder).toString();
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "--release",
                                "17",
                                "-encoding",
                                "UTF-8",
                                "-d",
                                classes,
                                source.toString()))
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {17, 21, 25})
    void theStartScriptKeepsAllLetters(int release) throws Exception {
        Map<String, String> environment =
                Map.of("JAVA_HOME", InstalledJdk.home(release).toString(), "LC_ALL", "C");
        String words = "count --at 1,20,40 --delivery Größe#zähle --json größe.json -- -cp grüße Größe {n} über";
        String printed = script(environment, words.split(" "));
        // an array of 4 bytes behind a head of 16, rounded up to 8
        assertThat(printed).containsPattern("Größe +\\d+\\.0 +1\\.0 +24\\.0 .* exact +counted");
        assertThat(Files.readString(postage.folder().resolve("größe.json"))).contains("\"Größe\"");
        assertThat(script(environment, "amqp", "inspect", "--json", "--hex-lines", "grüße.hex"))
                .startsWith("{\"ok\":true,");
        Path results = Files.createDirectories(postage.folder().resolve("größe" + release));
        script(environment, "merge", "größe.json", "--quiet", "--json", results.getFileName() + "/日本.json");
        assertThat(results.resolve("日本.json")).content().contains("\"Größe\"");
        script(environment, "report", results + "/日本.json", "-o", results + "/日本.html");
        assertThat(results.resolve("日本.html")).content().contains("Größe");
    }

    @Test
    void envPassesOnTheUsersLocaleInsteadOfTheScripts() throws Exception {
        String[] words = "count --show-output --varies --at 1,2 --env LC_ALL -- -cp classes Import {n}".split(" ");
        String home = System.getProperty("java.home");
        assertThat(script(Map.of("JAVA_HOME", home, "LC_ALL", "C"), words)).contains("LC_ALL is C\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {17, 21, 25})
    void withoutTheScriptASentenceSaysWhatToSet(int release) throws Exception {
        String java = InstalledJdk.home(release).resolve("bin").resolve("java").toString();
        assertThat(postage.run(
                        2, Map.of("LC_ALL", "C"), List.of(java, "-jar", "postage.jar", "amqp", "inspect", "grüße.hex")))
                .startsWith("postage: the argument 'gr")
                .endsWith(", not UTF-8. Set LC_ALL=C.UTF-8\n")
                .hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {17, 21, 25})
    void withoutTheScriptASentenceSaysInWhichFolderNoProgramStarts(int release) throws Exception {
        String java = InstalledJdk.home(release).resolve("bin").resolve("java").toString();
        String jar = postage.folder().resolve("postage.jar").toString();
        PostageJar elsewhere = new PostageJar(Files.createDirectory(parent.resolve("prüfung" + release)));
        String count = "count --at 1,2 -- -cp ../postage/classes Import {n}";
        List<String> command = new ArrayList<>(List.of(java, "-jar", jar));
        command.addAll(List.of(count.split(" ")));
        assertThat(elsewhere.run(2, Map.of("LC_ALL", "C"), command))
                .startsWith("postage: the folder name '" + parent)
                .endsWith(", not UTF-8. Set LC_ALL=C.UTF-8\n")
                .hasLineCount(1);
    }

    /** Of an argument in a file, the locale shows nothing before the program gets it. */
    @ParameterizedTest
    @ValueSource(ints = {17, 21, 25})
    void withoutTheScriptNoProgramGetsQuestionMarks(int release) throws Exception {
        Files.writeString(postage.folder().resolve("ascii.yaml"), """
                schema: 1
                scenarios:
                  - {name: import, main: Import, classPath: [classes], arguments: ["{n}", "über"]}
                """);
        String java = InstalledJdk.home(release).resolve("bin").resolve("java").toString();
        String words = "-jar postage.jar bench-code --config ascii.yaml";
        List<String> command = new ArrayList<>(List.of(java));
        command.addAll(List.of(words.split(" ")));
        assertThat(postage.run(1, Map.of("LC_ALL", "C"), command))
                .containsIgnoringWhitespaces(
                        "cannot be passed to a program, because this locale's encoding is US-ASCII, not UTF-8. Set"
                                + " LC_ALL=C.UTF-8");
    }

    private static String script(Map<String, String> environment, String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of("sh", "postage"));
        command.addAll(List.of(words));
        return postage.run(0, environment, command);
    }
}
