package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Messages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

final class CountIT {
    private static final String CLASSES =
            Path.of("target", "test-classes").toAbsolutePath().toString();

    private static final String POINT = Messages.class.getName() + "#handle";

    @TempDir
    private Path folder;

    private CommandLineRun count(String kind, String... options) throws Exception {
        return CommandLineRun.of(folder, words(kind, options));
    }

    private static String[] words(String kind, String... options) {
        List<String> words = new ArrayList<>(List.of("count"));
        words.addAll(List.of(options));
        words.addAll(List.of("--", "-Dnumber={n}", "-cp", CLASSES, Messages.class.getName(), kind, "{n}"));
        return words.toArray(String[]::new);
    }

    @Test
    void failsAProgramThatBreaksALimit() throws Exception {
        CommandLineRun run =
                count("heavier", "--at", "12,24", "--delivery", POINT, "--no-lines", "--limit", "*:objects<=1");
        assertThat(run.ends(3).out()).contains("each message allocates 2 objects, but the limit is 1.0");
    }

    /** In a process of its own, whose two streams are told apart. */
    @Tag("ci")
    @Test
    void countsAnObjectOf32BytesPerMessage() throws Exception {
        // which also calls itself as often as the stack of a JVM without the agent allows
        CommandLineRun run = CommandLineProcess.start(
                        folder, words("deep", "--at", "1,100,200", "--no-lines", "--json", "-"))
                .ends(0);
        JsonNode scenario = new ObjectMapper().readTree(run.out()).at("/scenarios/0");
        assertThat(scenario.at("/name").asString()).isEqualTo(Messages.class.getName());
        assertThat(scenario.at("/steady/blocks/difference").asLong()).isEqualTo(100);
        assertThat(scenario.at("/steady/bytes/difference").asLong()).isEqualTo(3_200);
        assertThat(scenario.at("/steady/blocks/messages").asLong()).isEqualTo(100);
        assertThat(scenario.at("/runs")).hasSize(3);
        assertThat(scenario.at("/runs/1/deliveries").asLong()).isEqualTo(100);
        assertThat(run.err())
                .startsWith("Counted 1 scenario, but checked nothing against a limit.\n\n")
                .contains("What one message costs, averaged over 100 messages")
                .containsPattern("\n(dev[.\\w]+\\.)?Messages +[0-9]")
                .doesNotContain("handled");
    }

    @Tag("ci")
    @Test
    void findsOneMoreObjectThanInTheBaseline() throws Exception {
        // the kind stands for a change to the code, so the baseline must not record it as input
        String[] saving = words("{env:KIND}", "--at", "12,24", "--delivery", POINT, "--save-baseline", "main");
        CommandLineRun.of(folder, Map.of("KIND", "plain"), console -> console.execute(saving))
                .ends(0);
        assertThat(folder.resolve("baselines/main.txt"))
                .content()
                .contains("\nscenario " + Messages.class.getName() + "\n  messages 12\n")
                .containsPattern("\n  steady \\d+ 1 32\n");
        CommandLineRun run = count(
                        "heavier", "--at", "12,24", "--delivery", POINT, "--baseline", "main", "--json", "b.json")
                .ends(3);
        assertThat(run.out())
                .contains(
                        ": each message allocates ",
                        "\n  Messages.handleMore(Messages.java:54) allocates byte[]: +1 object, +3 instructions");
        assertThat(Files.readString(folder.resolve("b.json"))).contains("\"breach\"");
    }

    /** On some releases the interpreter was the default once. */
    @Tag("ci")
    @Test
    void measuresInTheModeOfTheBaseline() throws Exception {
        count("plain", "--at", "12,24", "--delivery", POINT, "--mode", "xint", "--no-lines", "--save-baseline", "main")
                .ends(0);
        count("plain", "--at", "12,24", "--delivery", POINT, "--baseline", "main", "--json", "b.json")
                .ends(0);
        JsonNode report = new ObjectMapper().readTree(Files.readString(folder.resolve("b.json")));
        assertThat(report.at("/fingerprint/mode").asString()).isEqualTo("xint");
        assertThat(report.at("/scenarios/0/verdict").asString()).isEqualTo("pass");
    }

    @Tag("ci")
    @Test
    void reportsAProgramThatFailsWithItsLastLines() throws Exception {
        CommandLineRun run = count("broken").ends(1);
        assertThat(run.out())
                .containsIgnoringWhitespaces("failed with exit code 1: it reported java.lang.IllegalStateException")
                .doesNotContain("no message number 1");
        assertThat(run.err()).contains("java.lang.IllegalStateException: no message number 1");
        assertThat(run.err()).contains("  | \tat " + Messages.class.getName() + ".main");
    }
}
