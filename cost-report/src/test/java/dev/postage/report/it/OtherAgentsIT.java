package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Growing;
import dev.postage.report.sample.Sources;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What another agent adds is counted, so that it is named, and numbers with and without it are not compared. */
final class OtherAgentsIT {
    private static final String CLASSES =
            Path.of("target", "test-classes").toAbsolutePath().toString();

    @TempDir
    private Path folder;

    /** With a delivery point: the start of another agent need not cost the same in each JVM. */
    private CommandLineRun count(List<String> jvm, String... options) throws Exception {
        List<String> words = new ArrayList<>(List.of("count", "--no-lines", "--at", "4,8", "--json", "result.json"));
        words.addAll(List.of("--delivery", Growing.class.getName() + "#even"));
        words.addAll(List.of(options));
        words.add("--");
        words.addAll(jvm);
        words.addAll(List.of("-cp", CLASSES, Growing.class.getName(), "even", "{n}"));
        return CommandLineRun.of(folder, words.toArray(String[]::new));
    }

    @Tag("ci")
    @Test
    void anotherAgentIsNamedAndItsNumbersAreNotComparedWithThoseWithoutIt() throws Exception {
        String word = "-javaagent:" + idleAgent() + "=" + folder.resolve("{n}.log");
        assertThat(count(List.of(word), "--save-baseline", "main").ends(0).out())
                .contains("\nOther agents in the measured JVM: idle.jar (after)."
                        + " The counts include the code that they add.\n");
        JsonNode result =
                new ObjectMapper().readTree(folder.resolve("result.json").toFile());
        assertThat(result.at("/fingerprint/other.agents").asString()).isEqualTo("idle.jar (after)");
        assertThat(result.at("/fingerprint/other.agents.arguments").asString()).isEqualTo("-javaagent:idle.jar=***");

        assertThat(count(List.of(), "--baseline", "main").ends(4).out())
                .contains("    other.agents: idle.jar (after) -> (none)\n")
                .doesNotContain("Other agents in the measured JVM");
    }

    @Tag("ci")
    @Test
    void aScenarioCostsTheSameWithJacoco() throws Exception {
        count(List.of(), "--save-baseline", "main").ends(0);
        String word = "-javaagent:" + jars("org.jacoco.agent").getFirst() + "=destfile=" + folder.resolve("{n}.exec");

        assertThat(count(List.of(word), "--baseline", "main", "--limit", "*:instructions<=+0%")
                        .ends(0)
                        .out())
                .doesNotContain("Other agents in the measured JVM");
        assertThat(folder.resolve("8.exec")).isNotEmptyFile();
    }

    /** A mock of a class makes Mockito retransform Object, which a measured JVM starts with in instrumented form. */
    @Tag("ci")
    @Test
    void aScenarioMayUseMockito() throws Exception {
        String libraries = String.join(File.pathSeparator, jars("mockito-core|byte-buddy|objenesis"));
        Path classes = folder.resolve("classes");
        Sources.compile(classes, libraries, Map.of("Shop", """
                import static org.mockito.Mockito.*;
                public class Shop {
                    static final class Store { int price() { throw new IllegalStateException(); } }
                    static final Store STORE = mock(Store.class, withSettings().stubOnly());
                    static int handle() { return STORE.price(); }
                    public static void main(String[] args) {
                        for (int i = Integer.parseInt(args[0]); i > 0; i--) handle();
                    }
                }
                """));
        String options =
                "count --no-lines --at 4,8 --delivery Shop#handle --exact --limit *:calls(Shop$Store#price)<=1";
        List<String> words = new ArrayList<>(List.of(options.split(" ")));
        words.addAll(List.of("--", "-cp", classes + File.pathSeparator + libraries, "Shop", "{n}"));

        assertThat(CommandLineRun.of(folder, words.toArray(String[]::new))
                        .ends(0)
                        .out())
                .contains("(attached)");
    }

    /** An agent that does nothing. */
    public static final class Idle {
        private Idle() {}

        public static void premain(String options) {}
    }

    private Path idleAgent() throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", Idle.class.getName());
        Path jar = folder.resolve("idle.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar;
    }

    /** The jars on the class path of the tests whose names begin with this pattern. */
    private static List<String> jars(String names) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> Path.of(entry).getFileName().toString().matches("(" + names + ").*"))
                .toList();
    }
}
