package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Growing;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What {@code --prove} says of programs whose cost is known to the instruction. */
@Tag("ci")
final class ProveIT {
    private static final String CLASSES =
            Path.of("target", "test-classes").toAbsolutePath().toString();
    private static final String PROGRAM = Growing.class.getName();

    /** Checks the instrumented classes of the JDK too. They are the same in each test, so only the shortest asks for it. */
    private static final List<String> VERIFIED = List.of("-Xverify:all");

    @TempDir
    private Path folder;

    /** Leaves out the run of one message, which one test asks for. */
    private CommandLineRun count(String kind, String... options) throws Exception {
        return countAt("10,20", List.of(), kind, options);
    }

    private CommandLineRun countAt(String numbers, List<String> flags, String kind, String... options)
            throws Exception {
        List<String> words = new ArrayList<>(List.of("count", "--at", numbers, "--no-lines", "--json", "result.json"));
        words.addAll(List.of(options));
        words.add("--");
        words.addAll(flags);
        words.addAll(List.of("-cp", CLASSES, PROGRAM, kind, "{n}"));
        return CommandLineRun.of(folder, words.toArray(String[]::new));
    }

    private JsonNode scenario() throws Exception {
        return new ObjectMapper()
                .readTree(folder.resolve("result.json").toFile())
                .at("/scenarios/0");
    }

    private JsonNode linearity() throws Exception {
        return scenario().at("/proof/linearity");
    }

    @Test
    void provesAConstantCostPerMessage() throws Exception {
        CommandLineRun run = countAt(
                        "1,10,20", List.of(), "even", "--prove", "--verbose", "--delivery", PROGRAM + "#even")
                .ends(0);
        assertThat(run.out())
                .contains("What one message costs, averaged over 10 messages (unit: instructions)\n")
                .containsPattern("Growing +24\\.0 +1\\.0 +16\\.0 .* exact, proved +counted")
                .contains(
                        "proved: the cost of each method is linear (messages 11 to 20 cost the same as messages 21 to 30)"
                                + " and repeatable (runs of 1, 10, 20 and 30 messages, each in 2 fresh JVMs).\n")
                .containsPattern("Growing +20 +20 +[0-9,]+ +[0-9,]+ +[0-9,]+ +0\n");
        assertThat(scenario().at("/exact").asBoolean()).isTrue();
        assertThat(scenario().at("/proof/repeated").asString()).isEqualTo("identical");
        assertThat(scenario().at("/proof/runs").toString()).isEqualTo("[1,10,20,30]");
        assertThat(linearity().toString())
                .isEqualTo("{\"linear\":true,\"first\":11,\"messages\":10,"
                        + "\"earlier\":{\"instructions\":240,\"blocks\":10,\"bytes\":160},"
                        + "\"later\":{\"instructions\":240,\"blocks\":10,\"bytes\":160},\"methods\":[]}");
    }

    @Test
    void aRepeatableButGrowingCostIsNotExact() throws Exception {
        String point = PROGRAM + "#chain";
        CommandLineRun run = count(
                        "chain",
                        "--prove",
                        "--verbose",
                        "--delivery",
                        point,
                        "--limit",
                        "*:blocks<=1",
                        "--save-baseline",
                        "main")
                .ends(4);
        assertThat(run.out())
                .containsPattern(" varies, not linear +cannot tell \\(not exact\\)\n")
                .contains(
                        "  Not linear: messages 11 to 20 cost 1,850 instructions, 10 objects, 160 bytes; messages 21 to"
                                + " 30 cost 2,850 instructions, 10 objects, 160 bytes\n")
                .contains("  1,600 -> 2,600        0      0  growth with N  " + PROGRAM + ".walk()\n")
                .contains("1 scenario: 1 cannot tell (not exact) (exit code 4)");
        assertThat(run.err()).contains("baseline 'main' was not saved");
        assertThat(folder.resolve("baselines/main.txt")).doesNotExist();
        assertThat(scenario().at("/exact").asBoolean()).isFalse();
        assertThat(scenario().at("/proof/repeated").asString()).isEqualTo("identical");
        assertThat(linearity().at("/methods")).hasSize(1);
    }

    @Test
    void anArrayAndAHashTableThatGrowNowAndThenAreNamed() throws Exception {
        CommandLineRun run = count("keep", "--prove", "--verbose", "--delivery", PROGRAM + "#keep")
                .ends(4);
        assertThat(run.out())
                .contains("array growth       java.util.ArrayList.grow(int)")
                .contains("hash table growth  java.util.HashMap.resize()");
        // arrays for 15 and 22 references, and then one for 33
        assertThat(bytes("java.util.Arrays", "copyOf")).containsExactly(80L + 104L, 152L);
        // tables of 32 and of 64 references
        assertThat(bytes("java.util.HashMap", "resize")).containsExactly(144L, 272L);
    }

    @Test
    void namesWorkThatDependsOnTheClock() throws Exception {
        CommandLineRun run = count("clock", "--prove", "--verbose", "--clock", "real", "--delivery", PROGRAM + "#clock")
                .ends(4);
        assertThat(run.out())
                .containsPattern(" varies +cannot tell \\(not exact\\)\n")
                .contains("  In the first 9 messages of 4 fresh JVMs: ", "unknown       " + PROGRAM + ".clock(int)\n")
                .contains("clock  java.lang.System.nanoTime(), called in " + PROGRAM + "\n");
        assertThat(scenario().at("/proof/repeated").asString()).isEqualTo("different");
        assertThat(scenario().at("/differingMethods")).hasSize(1);
        assertThat(scenario().at("/differingMethods/0/method").asString()).isEqualTo("clock");
    }

    @Test
    void fewerDeliveriesThanAskedAreRefused() throws Exception {
        CommandLineRun run = countAt("2,10,20", VERIFIED, "lazy", "--prove", "--delivery", PROGRAM + "#even")
                .ends(1);
        assertThat(run.out())
                .contains("expected 2 deliveries but counted 1: the scenario must handle exactly as many messages as"
                        + " its command line asks for");
    }

    @Test
    void provesWholeRunsWithoutADeliveryPoint() throws Exception {
        CommandLineRun run = count("even", "--prove", "--verbose").ends(0);
        assertThat(run.out())
                .containsPattern("Growing +24\\.0 +1\\.0 +16\\.0 .* exact, proved +counted")
                .containsPattern("Growing +20 +unknown ");
        assertThat(scenario().at("/runs/0/seen").isNull()).isTrue();
        assertThat(scenario().at("/runs/0/asked").asLong()).isEqualTo(10);
    }

    /** The bytes of earlier and of later messages in the method of this name that allocates. */
    private List<Long> bytes(String className, String name) throws Exception {
        for (JsonNode method : linearity().at("/methods")) {
            if (method.at("/class").asString().equals(className)
                    && method.at("/method").asString().equals(name)
                    && method.at("/later/bytes").asLong() > 0) {
                return List.of(
                        method.at("/earlier/bytes").asLong(),
                        method.at("/later/bytes").asLong());
            }
        }
        throw new AssertionError(
                className + "." + name + " is not among " + linearity().at("/methods"));
    }
}
