package dev.postage.report.it;

import static dev.postage.report.it.Efforts.JSON;
import static dev.postage.report.it.Efforts.POINT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.Java17;
import dev.postage.report.launch.programs.Effort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What stops a build when numbers are exact, and what does not. */
@Tag("ci")
final class GateIT {
    @TempDir
    private static Path measured;

    /** Messages of two objects, and then of one. Each is also a baseline of that name. */
    private static final OnFirstUse<Measurement> TWO = new OnFirstUse<>(() -> new Efforts(measured)
            .count("1,10,20", "10", 2, "--delivery", POINT, "--save-baseline", "two")
            .ends(0));

    private static final OnFirstUse<Measurement> ONE = new OnFirstUse<>(() -> {
        TWO.get();
        return new Efforts(measured).count("1,10,20", "10", 1, "--delivery", POINT, "--baseline", "two", "--ratchet");
    });

    @TempDir
    private Path folder;

    private Efforts efforts;

    @BeforeEach
    void measureInTheFolder() {
        efforts = new Efforts(folder);
    }

    private void saveBaselines() throws Exception {
        ONE.get().judged(folder, "--save-baseline", "one").ends(0);
        TWO.get().judged(folder, "--save-baseline", "two").ends(0);
        Files.delete(folder.resolve("summary.md"));
    }

    @Test
    void halfAPerCentMoreInstructionsBreaksALimitOfAFifth() throws Exception {
        efforts.count("4,8", "1000", 1, "--delivery", POINT, "--save-baseline", "main")
                .ends(0);
        Measurement more = efforts.count(
                        "4,8", "1005", 1, "--delivery", POINT, "--baseline", "main", "--limit", "*:instructions<=+0.2%")
                .ends(3);
        assertThat(more.out())
                .containsOnlyOnce("<=")
                .contains("instructions<=+0.2%")
                .containsPattern("\\+45.0 +0 +0 +" + Effort.class.getName() + ".handle\\(int, int\\)");
        JsonNode check = efforts.scenario().at("/limits/0");
        double growth = check.at("/actual/difference").asDouble()
                / check.at("/baseline/difference").asDouble();
        assertThat(growth).isBetween(1.0049, 1.0051);

        more.judged(folder, "--baseline", "main", "--limit", "*:instructions<=+0.5%")
                .ends(0);
    }

    @Test
    void theCommentAndTheJobSummarySayWhatGrew() throws Exception {
        saveBaselines();
        TWO.get()
                .judged(folder, "--baseline", "one", "--markdown", "result.md", "--save-baseline", "grown")
                .ends(3);
        assertThat(folder.resolve("result.md"))
                .content()
                .startsWith("### \u274c Failed in ")
                .contains("| objects | 1.0 | 2.0 | +1.0 | +100.0 % |")
                .contains("| `" + Effort.class.getName() + ".handle(int, int)` |");
        assertThat(folder.resolve("summary.md")).hasContent("\n" + Files.readString(folder.resolve("result.md")));
        assertThat(folder.resolve("baselines/grown.txt")).isNotEmptyFile();
    }

    @Test
    void aRatchetTellsShrinkingFromGrowing() throws Exception {
        assertThat(ONE.get().ends(5).out()).contains("1 scenario: 1 pass (improved) (exit code 5)");
        saveBaselines();
        ONE.get().judged(folder, "--baseline", "two").ends(0);
        TWO.get().judged(folder, "--baseline", "two", "--ratchet").ends(0);
        TWO.get().judged(folder, "--baseline", "one", "--ratchet").ends(3);
    }

    @Test
    void savingOverABaselineShowsWhatChangedAndRewritesOnlyThat() throws Exception {
        ONE.get().judged(folder, "--save-baseline", "main").ends(0);
        Path file = folder.resolve("baselines/main.txt");
        List<String> before = Files.readAllLines(file);
        assertThat(before).anyMatch(line -> line.matches("  steady \\S+ 1 32"));

        assertThat(TWO.get().judged(folder, "--save-baseline", "main").ends(0).out())
                .containsPattern("\n  objects +1\\.0 +2\\.0 +\\+1\\.0 +\\+100\\.0 %\n")
                .contains("Share of JDK classes in the change, per message: +0 instructions, +0 objects, +0 bytes.")
                .containsPattern(" \\+1\\.0 +\\+32\\.0 +\\+[0-9.]+ ns +" + Effort.class.getName() + "\\.handle");
        List<String> now = Files.readAllLines(file);
        assertThat(now).anyMatch(line -> line.matches("  steady \\S+ 2 64"));
        // what one message costs, the run that is made of it, its compiled code, work, method and type, and digests
        assertThat(now.stream()
                        .filter(line -> !before.contains(line))
                        .map(line ->
                                line.strip().replaceFirst("^condition ", "").replaceFirst(" .*", "")))
                .containsExactly(
                        "steady",
                        "run",
                        "metric",
                        "work",
                        "method",
                        "type",
                        "program.compiled",
                        "program.compiled.survivors",
                        "program.jdkClasses");
        TWO.get().judged(folder, "--baseline", "main").ends(0);
    }

    @Test
    void aDifferentJdkIsNotComparable() throws Exception {
        Optional<Path> java17 = Java17.find();
        Assumptions.assumeTrue(java17.isPresent(), Java17.ABSENT);
        String older = java17.get().toString();
        String now = System.getProperty("java.runtime.version");
        saveBaselines();

        String[] options = {"--delivery", POINT, "--java", older, "--baseline", "one", "--save-baseline", "older"};
        assertThat(efforts.count("10,20", "10", 1, options).ends(4).out())
                .containsPattern("Baseline one was recorded with Java \\Q" + now + "\\E, but this run used Java 17\\.");
        assertThat(efforts.scenario().at("/verdict").asString()).isEqualTo("not-comparable");
        assertThat(ONE.get().judged(folder, "--baseline", "older").ends(4).out())
                .containsPattern(
                        "Baseline older was recorded with Java 17\\.[^,]*, but this run used Java \\Q" + now + "\\E");
    }

    @Test
    void oneMeasurementShowsThatJvmsCountTheSame() throws Exception {
        assertThat(ONE.get().judged(folder, "--json", JSON, "--verbose").ends(0).out())
                .containsPattern(" exact +counted")
                .contains(
                        "exact: each method's counts were identical in the first 9 messages of 3 fresh JVMs and in all 20"
                                + " messages of two of them.");
        assertThat(efforts.scenario().at("/proof").toString())
                .isEqualTo("{\"measurements\":1,\"jvms\":3,\"deliveries\":9,\"controlled\":[20]}");
        assertThat(efforts.scenario().at("/runs").findValuesAsString("deliveries"))
                .containsExactly("1", "10", "20");

        assertThat(efforts.count("10,20", "10", 1, "--verbose").ends(0).out())
                .containsPattern(" exact +counted")
                .contains(
                        "exact: each method's counts were identical in the runs of 10 and 20 messages, each in 2 fresh JVMs.");
        assertThat(efforts.scenario().at("/exact").asBoolean()).isTrue();

        efforts.count("10,20", "10", 1, "--delivery", POINT, "--repeat", "2").ends(0);
        assertThat(efforts.scenario().at("/proof/jvms").asInt()).isEqualTo(4);
        assertThat(folder.resolve("baselines")).doesNotExist();
    }
}
