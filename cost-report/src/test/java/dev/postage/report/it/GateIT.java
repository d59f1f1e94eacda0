package dev.postage.report.it;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.postage.report.launch.Java25;
import dev.postage.report.launch.programs.Effort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What stops a build, and what does not. */
final class GateIT {
    private static final String CLASSES =
            Path.of("target", "test-classes").toAbsolutePath().toString();
    private static final String POINT = Effort.class.getName() + "#handle";

    /** Where two measurements were made that several tests judge: of one block a message, and then of two. */
    @TempDir
    private static Path measured;

    private static String oneBlock;
    private static JsonNode oneBlockAsJson;

    @TempDir
    private Path folder;

    @BeforeAll
    static void measureOneBlockAndTwo() throws Exception {
        oneBlock = count(measured, "1,10,20", "10", 1, "--delivery", POINT, "--save-baseline", "one")
                .ends(0)
                .out();
        oneBlockAsJson = scenario(measured);
        Files.delete(measured.resolve("summary.md"));
        String[] judged = {"--baseline", "one", "--markdown", "result.md", "--save-baseline", "two"};
        count(measured, "1,10,20", "10", 2, with(judged, "--delivery", POINT)).ends(3);
    }

    /** Measures messages of so many steps and blocks; the run of one message is left out where no test asks for it. */
    private CommandLineRun count(String steps, int blocks, String... options) throws Exception {
        return count(folder, "10,20", steps, blocks, options);
    }

    private static CommandLineRun count(Path folder, String numbers, String steps, int blocks, String... options)
            throws Exception {
        List<String> words = new ArrayList<>(List.of("count", "--at", numbers, "--json", "result.json"));
        words.addAll(List.of(options));
        words.addAll(List.of("--", "-cp", CLASSES, Effort.class.getName(), steps, Integer.toString(blocks), "{n}"));
        return CommandLineRun.start(folder, words.toArray(String[]::new));
    }

    private static String[] with(String[] options, String... more) {
        return Stream.of(options, more).flatMap(Stream::of).toArray(String[]::new);
    }

    /** Measures messages of ten steps and so many blocks, and judges them by one of the two. */
    private CommandLineRun judge(int blocks, String baseline, String... options) throws Exception {
        Path baselines = Files.createDirectories(folder.resolve("baselines"));
        String file = baseline + ".txt";
        Files.copy(measured.resolve("baselines").resolve(file), baselines.resolve(file), REPLACE_EXISTING);
        return count("10", blocks, with(options, "--delivery", POINT, "--baseline", baseline));
    }

    private JsonNode scenario() throws Exception {
        return scenario(folder);
    }

    private static JsonNode scenario(Path folder) throws Exception {
        return new ObjectMapper()
                .readTree(folder.resolve("result.json").toFile())
                .at("/scenarios/0");
    }

    @Tag("ci")
    @Test
    void halfAPerCentMoreInstructionsBreaksALimitOfAFifth() throws Exception {
        count("1000", 1, "--delivery", POINT, "--save-baseline", "main").ends(0);
        CommandLineRun broken = count(
                        "1005", 1, "--delivery", POINT, "--baseline", "main", "--limit", "*:instructions<=+0.2%")
                .ends(3);
        assertThat(broken.out())
                .contains("broke 1 limit", "instructions<=+0.2%", "+45.0 instructions, +0.000 objects")
                .containsPattern("\\+45.0 +0 +0 +" + Effort.class.getName() + ".handle\\(int, int\\)");
        JsonNode check = scenario().at("/limits/0");
        double growth = check.at("/actual/difference").asDouble()
                / check.at("/baseline/difference").asDouble();
        assertThat(growth).isBetween(1.0049, 1.0051);
        count("1001", 1, "--delivery", POINT, "--baseline", "main", "--limit", "*:instructions<=+0.2%")
                .ends(0);
    }

    @Test
    void aPullRequestIsToldWhatGrewAndSoIsTheJob() throws Exception {
        assertThat(measured.resolve("result.md"))
                .content()
                .startsWith("### \u274c Postage, 1 scenario: 1 over a limit\n")
                .contains("| objects | 1.0 | 2.0 | +1.0 | +100.0 % |")
                .contains("| `" + Effort.class.getName() + ".handle(int, int)` |");
        assertThat(measured.resolve("summary.md")).hasContent("\n" + Files.readString(measured.resolve("result.md")));
    }

    @Tag("ci")
    @Test
    void aRatchetTellsShrinkingFromGrowing() throws Exception {
        CommandLineRun shrunk = judge(1, "two", "--ratchet").ends(5);
        assertThat(shrunk.out()).contains("1 scenario: 1 improved (exit code 5)");
        judge(1, "two").ends(0);
        judge(2, "two", "--ratchet").ends(0);
        judge(3, "two", "--ratchet").ends(3);
    }

    @Tag("ci")
    @Test
    void anotherJdkThanTheBaselinesIsNotComparable() throws Exception {
        Optional<Path> java25 = Java25.find();
        Assumptions.assumeTrue(java25.isPresent(), Java25.ABSENT);
        String newer = java25.get().toString();
        String older = System.getProperty("java.home");
        String now = System.getProperty("java.runtime.version");
        assertThat(judge(1, "one", "--java", newer, "--save-baseline", "newer")
                        .ends(4)
                        .out())
                .containsPattern("Baseline one was recorded with Java \\Q" + now + "\\E, this run used Java 25\\.");
        assertThat(scenario().at("/verdict").asText()).isEqualTo("not-comparable");
        assertThat(count("10", 1, "--delivery", POINT, "--java", older, "--baseline", "newer")
                        .ends(4)
                        .out())
                .containsPattern(
                        "Baseline newer was recorded with Java 25\\.[^,]*, this run used Java \\Q" + now + "\\E");
    }

    @Test
    void oneMeasurementWithADeliveryPointShowsThatJvmsDiffer() throws Exception {
        CommandLineRun run = count("chance", 1, "--delivery", POINT, "--exact", "--save-baseline", "main")
                .ends(4);
        assertThat(run.out())
                .contains("not exact", "In the first 9 messages of 4 fresh JVMs: ", Effort.class.getName() + ".handle")
                .contains("What to do:\n    unknown: ");
        assertThat(run.err()).contains("baseline 'main' is not saved");
        assertThat(folder.resolve("baselines/main.txt")).doesNotExist();
        assertThat(scenario().at("/exact").asBoolean()).isFalse();
        assertThat(scenario().at("/verdict").asText()).isEqualTo("not-exact");
        count("chance", 1, "--delivery", POINT, "--varies").ends(0);
        assertThat(scenario().at("/exact").asBoolean()).isFalse();
    }

    /** The runs of 10 and 20 messages agree in all that they have in common. */
    @Tag("ci")
    @Test
    void whatDisturbsOnlyTheLaterMessagesOfOneJvmIsNotExact() throws Exception {
        assertThat(count("late", 1, "--delivery", POINT, "--exact").ends(4).out())
                .contains(
                        "not exact", "In the run of 20 messages in 2 fresh JVMs: ", Effort.class.getName() + ".handle");
        assertThat(scenario().at("/verdict").asText()).isEqualTo("not-exact");
        count("late", 1, "--delivery", POINT).ends(0);
        assertThat(scenario().at("/exact").asBoolean()).isFalse();
        assertThat(count("late", 1, "--exact").ends(4).out()).contains("In the run of 20 messages in 2 fresh JVMs: ");
        assertThat(count("chance", 1, "--exact").ends(4).out()).contains("In the run of 10 messages in 2 fresh JVMs: ");
    }

    /** A message of chance has up to 90,090 instructions, and one block. */
    @Tag("ci")
    @Test
    void whatIsDeclaredToVaryStillBreaksTheDefaultLimitsOfItsBaseline() throws Exception {
        count("10", 1, "--varies", "--save-baseline", "main").ends(0);

        assertThat(count("35", 5, "--varies", "--baseline", "main").ends(3).out())
                .contains("broke 2 default limits");
        assertThat(scenario().at("/proof/measurements").asInt()).isEqualTo(3);
    }

    @Tag("ci")
    @Test
    void whatVariesIsJudgedByItsLowestAndItsHighest() throws Exception {
        String[] at = {"--delivery", POINT, "--limit"};
        assertThat(count("chance", 1, with(at, "*:instructions<=100000", "--save-baseline", "main"))
                        .ends(0)
                        .out())
                .containsPattern("varies by .*% +pass \\(1 limit\\)")
                .containsPattern(
                        "varies: .* to .* instructions, 1\\.0 objects, 32\\.0 bytes a message, in messages 6 to 15 of");
        assertThat(scenario().at("/range/jvms").asInt()).isGreaterThanOrEqualTo(3);
        assertThat(count("chance", 1, with(at, "*:instructions<=10")).ends(3).out())
                .contains("broke 1 limit");
        assertThat(folder.resolve("baselines/main.txt")).content().contains("\n  lowest ", "\n  highest ");
        String[] judged = {"--delivery", POINT, "--baseline", "main", "--limit", "*:instructions<=+1000000%"};
        count("chance", 1, judged).ends(0);
        assertThat(count("chance", 2, judged).ends(3).out()).contains("broke 1 default limit", "objects<=+0%");
    }

    @Test
    void oneMeasurementShowsThatJvmsCountTheSame() throws Exception {
        assertThat(oneBlock)
                .containsPattern(" exact +pass")
                .contains("exact: the same in the first 9 messages of 3 fresh JVMs and in all 20 of two of them, method"
                        + " by method.");
        assertThat(oneBlockAsJson.at("/proof").toString())
                .isEqualTo("{\"measurements\":1,\"jvms\":3,\"deliveries\":9,\"controlled\":[20]}");
        assertThat(oneBlockAsJson.at("/runs").findValuesAsText("deliveries")).containsExactly("1", "10", "20");
        assertThat(count("10", 1).ends(0).out())
                .containsPattern(" exact +pass")
                .contains("exact: the same in the runs of 10 and 20 messages, each in 2 fresh JVMs, method by method.");
        assertThat(scenario().at("/exact").asBoolean()).isTrue();
        assertThat(count("10", 1, "--varies").ends(0).out())
                .containsPattern(" once +pass")
                .doesNotContain("exact:");
        count("10", 1, "--delivery", POINT, "--repeat", "2").ends(0);
        assertThat(scenario().at("/proof/jvms").asInt()).isEqualTo(4);
        assertThat(Files.exists(folder.resolve("baselines"))).isFalse();
    }
}
