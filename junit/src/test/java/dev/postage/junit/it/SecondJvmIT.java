package dev.postage.junit.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The measured JVM runs a test the way the test JVM does, and the result names what is missing from it. */
@Tag("ci")
class SecondJvmIT {
    private static final String SAMPLES = "dev.postage.junit.samples.";

    @TempDir
    private Path project;

    @BeforeEach
    void makeProject() throws IOException {
        Files.createDirectories(project.resolve("src/test"));
        Files.createDirectories(project.resolve("target"));
    }

    @Test
    void countsTasksThatAreHandedToOtherThreads() throws IOException, InterruptedException {
        assertThat(run(List.of(), "--select-class=" + SAMPLES + "HandoverCosts").out())
                .doesNotContain("not counted");
        assertThat(project.resolve("target/postage/" + SAMPLES + "HandoverCosts.twoTasks.json"))
                .content()
                .contains("byte[]");
    }

    @Test
    void usesTheSettingsThatATestNeedsAndKeepsThemInItsBaseline() throws IOException, InterruptedException {
        List<String> turkish = List.of("-Duser.language=tr", "-Duser.country=US", "-Duser.timezone=UTC");
        String test = "--select-method=" + SAMPLES + "LauncherCosts#needsTurkish";
        Console.Ended recorded = Console.local(project).run(turkish, test);
        assertThat(recorded.exitCode()).as(recorded.out()).isZero();
        assertThat(recorded.out())
                .containsPattern("Measured with -Duser.language=tr.*, because the test fails otherwise");

        Console.Ended compared = Console.local(project).run(turkish, test);
        assertThat(compared.exitCode()).as(compared.out()).isZero();
        assertThat(compared.out()).containsPattern("Measured with -Duser.language=tr.*, to match its baseline");
    }

    @Test
    void countsTheProviderOfAModule() throws IOException, InterruptedException {
        compile(
                "classes",
                List.of(),
                write("main/module-info.java", "module shop { uses Runnable; provides Runnable with shop.Tax; }"),
                write("main/shop/Tax.java", """
                        package shop;
                        public class Tax implements Runnable {
                            static final Runnable[] ALL = java.util.ServiceLoader.load(Runnable.class).stream()
                                    .map(provider -> provider.get()).toArray(Runnable[]::new);
                            Object kept;
                            public void run() { kept = new int[4]; }
                        }"""));
        List<String> options = new ArrayList<>(List.of(
                "--module-path=" + project.resolve("classes"),
                "--patch-module=shop=" + project.resolve("test"),
                "--add-reads=shop=ALL-UNNAMED",
                "--add-modules=shop"));
        compile("test", options, write("test/shop/TaxTest.java", """
                package shop;
                class TaxTest {
                    @dev.postage.junit.MessageCost(objects = "1", messages = 10)
                    void adds() { for (Runnable tax : Tax.ALL) tax.run(); }
                }"""));
        options.add("--add-opens=shop/shop=ALL-UNNAMED");
        Console.Ended ended = run(options, "--select-class=shop.TaxTest");
        assertThat(ended.exitCode()).as(ended.out()).isZero();
        assertThat(ended.out()).contains("1.0 objects, 32.0 bytes per message");
    }

    private Path write(String name, String text) throws IOException {
        Path file = project.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private void compile(String target, List<String> options, Path... sources) {
        List<String> arguments = new ArrayList<>(options);
        arguments.addAll(List.of("-cp", System.getProperty("java.class.path"), "-proc:none", "--release", "17"));
        arguments.addAll(List.of("-d", project.resolve(target).toString()));
        List.of(sources).forEach(source -> arguments.add(source.toString()));
        assertThat(ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(System.out, System.err, arguments.toArray(String[]::new)))
                .isZero();
    }

    private Console.Ended run(List<String> options, String selected) throws IOException, InterruptedException {
        return Console.onBuildServer(project).run(options, selected);
    }
}
