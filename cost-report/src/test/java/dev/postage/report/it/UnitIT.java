package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Growing;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What a count counts follows from what the JVM really ran with, and nothing is compared across units. */
final class UnitIT {
    private static final String CLASSES =
            Path.of("target", "test-classes").toAbsolutePath().toString();
    private static final String OUTSIDE = "instructions outside intrinsics";

    /** One intrinsic that is switched on again is enough to change the unit. */
    private static final String WITH_INTRINSIC = "-XX:ControlIntrinsic=+_hashCode";

    @TempDir
    private Path folder;

    /** Counts with JVM flags of the program's own. */
    private CommandLineRun count(String flags, String... options) throws Exception {
        List<String> words = new ArrayList<>(List.of("count", "--no-lines", "--at", "4,8", "--json", "result.json"));
        words.addAll(List.of("--delivery", Growing.class.getName() + "#even"));
        words.addAll(List.of(options));
        words.add("--");
        words.addAll(Arrays.asList(flags.split(" ", -1)));
        words.addAll(List.of("-cp", CLASSES, Growing.class.getName(), "even", "{n}"));
        return CommandLineRun.of(folder, words.toArray(String[]::new));
    }

    private JsonNode result() throws Exception {
        return new ObjectMapper().readTree(folder.resolve("result.json").toFile());
    }

    @Tag("ci")
    @Test
    void aDifferentUnitIsNotComparable() throws Exception {
        assertThat(count("-XX:+UseParallelGC", "--save-baseline", "main")
                        .ends(0)
                        .out())
                .startsWith("Counted 1 scenario, but checked nothing against a limit.\n\n")
                .contains("What one message costs, averaged over 4 messages (unit: instructions)\n");
        assertRanWith("fast", "instructions");
        String[] judged = {"--baseline", "main", "--limit", "*:instructions<=1000000", "--verbose"};
        CommandLineRun run = count(WITH_INTRINSIC, judged).ends(4);
        assertThat(run.out())
                .contains("What one message costs, averaged over 4 messages (unit: " + OUTSIDE + ")\n")
                .contains("  Limits are in instructions, but this run counted " + OUTSIDE + ". ")
                .contains("  Baseline main counts instructions, but this run counts " + OUTSIDE
                        + ". Run both with the same JIT flags.\n");
        assertRanWith("jit", OUTSIDE);
        assertThat(result().at("/scenarios/0/verdict").asString()).isEqualTo("not-comparable");
        assertThat(result().at("/scenarios/0/obstacles").findValuesAsString("kind"))
                .containsExactly("other-unit", "other-fingerprint");
    }

    private void assertRanWith(String mode, String unit) throws Exception {
        assertThat(result().at("/fingerprint/mode").asString()).isEqualTo(mode);
        assertThat(result().at("/fingerprint/unit").asString()).isEqualTo(unit);
        assertThat(result().at("/fingerprint/unit.counted").asString().replace('-', ' '))
                .isEqualTo(unit.replace("instructions ", ""));
        assertThat(result().at("/scenarios/0/unit").asString()).isEqualTo(unit);
    }
}
