package dev.postage.report.code.classpath;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.files.SourceText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SourceMatcherTest {
    private static final String FILE = "src/main/java/shop/Tariff.java";
    private static final String CLASS = "target/classes/shop/Tariff.class";
    private static final String TEXT = """
            package shop;
            class Tariff {
                int fee(java.util.List<Integer> all, String zone) throws Exception {
                    try (AutoCloseable reader = new java.io.StringReader(zone)) {
                        for (int each : all) {
                            assert each > 0 : "negative: " + all;
                        }
                    }
                    return switch (zone) {
                        case "home" -> 0;
                        default -> zone
                                .replace(
                                        zone.trim(),
                                        "")
                                .length();
                    };
                }
            }
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void compile() throws IOException {
        edit(TEXT, 60);
        run("javac", "-proc:none", "-d", folder + "/target/classes", folder + "/" + FILE);
        age(CLASS, 40);
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    private void edit(String text, int secondsAgo) throws IOException {
        new Layout(folder).text(FILE, text);
        age(FILE, secondsAgo);
    }

    private void age(String file, int seconds) throws IOException {
        Files.setLastModifiedTime(
                folder.resolve(file), FileTime.from(Instant.now().minusSeconds(seconds)));
    }

    private String problem(String... command) {
        return new SourceMatcher(ClassPath.of(List.of(command), folder), 17)
                .of("shop.Tariff", "Tariff.java")
                .problem()
                .orElse("");
    }

    @Test
    void acceptsTheSourceOfAClassOrOfALaunchedFile() {
        assertThat(problem("-cp", "target/classes", "Main")).isEmpty();
        assertThat(problem(FILE)).isEmpty();
        assertThat(problem("-cp", "other", "Main")).contains("not on the class path");
    }

    @Test
    void rejectsAnEditThatWasNotCompiledEvenIfTheJarIsNewer() throws IOException {
        edit(TEXT.replace("-> 0", "-> 1"), 20);
        run("jar", "cf", folder + "/app.jar", "-C", folder + "/target/classes", ".");

        assertThat(problem("-cp", "target/classes", "Main")).contains("is newer than");
        assertThat(problem("-jar", "app.jar")).contains("is newer than");
    }

    @Test
    void rejectsOtherCodeWithAnOldTime() throws IOException {
        for (String text : List.of("// licence\n" + TEXT, TEXT.replace("trim", "strip"), "package shop;")) {
            edit(text, 60);
            assertThat(problem("-cp", "target/classes", "Main")).contains("does not match");
        }
    }

    @Test
    void aFatJarIsAsOldAsTheClassesOfItsBuild() throws IOException {
        Layout files = new Layout(folder);
        files.text("pom.xml", "");
        files.write("target/fat/BOOT-INF/classes/shop/Tariff.class", Files.readAllBytes(folder.resolve(CLASS)));
        run("jar", "cf", folder + "/app.jar", "-C", folder + "/target/fat", ".");
        assertThat(problem("-jar", "app.jar")).isEmpty();

        edit(TEXT.replace("-> 0", "-> 1"), 20);
        assertThat(problem("-jar", "app.jar")).contains("is newer than");
    }

    @Test
    void aMultiReleaseJarHasTheSourceOfTheVersionThatRuns() throws IOException {
        String newer = "src/main/java11/shop/Tariff.java";
        String text = TEXT.replace("-> 0", "-> 11");
        new Layout(folder).text(newer, text);
        age(newer, 60);
        run("javac", "-proc:none", "-d", folder + "/target/classes/META-INF/versions/11", folder + "/" + newer);
        run("jar", "cf", folder + "/app.jar", "-C", folder + "/target/classes", ".");

        assertThat(problem("-cp", "target/classes", "Main")).isEmpty();
        assertThat(new SourceMatcher(ClassPath.of(List.of("-jar", "app.jar"), folder), 17)
                        .of("shop.Tariff", "Tariff.java")
                        .digest())
                .contains(SourceText.of(newer, text.getBytes(StandardCharsets.UTF_8))
                        .digest());
    }
}
