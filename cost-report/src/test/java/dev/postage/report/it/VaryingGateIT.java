package dev.postage.report.it;

import static dev.postage.report.it.Efforts.JSON;
import static dev.postage.report.it.Efforts.POINT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.programs.Effort;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What stops a build when numbers differ from JVM to JVM, and what does not. */
@Tag("ci")
final class VaryingGateIT {
    private static final String AT = "10,20";
    private static final String ANY_TIME = "*:time<=+0%+1s";

    @TempDir
    private static Path measured;

    /** Such a message has up to 90,090 instructions, and one object. */
    private static final OnFirstUse<Measurement> CHANCE = new OnFirstUse<>(() ->
            new Efforts(measured).count(AT, "chance", 1, "--delivery", POINT, "--exact", "--save-baseline", "main"));

    @TempDir
    private Path folder;

    private Efforts efforts;

    @BeforeEach
    void measureInTheFolder() {
        efforts = new Efforts(folder);
    }

    @Test
    void oneMeasurementWithADeliveryPointShowsThatJvmsDiffer() throws Exception {
        Measurement chance = CHANCE.get();

        assertThat(chance.ends(4).out())
                .contains("not exact", "In the first 9 messages of 4 fresh JVMs: ", Effort.class.getName() + ".handle")
                .contains("What to do:\n    unknown: ");
        assertThat(chance.run().err()).contains("baseline 'main' was not saved");
        assertThat(measured.resolve("baselines/main.txt")).doesNotExist();
        JsonNode scenario = new Efforts(measured).scenario();
        assertThat(scenario.at("/exact").asBoolean()).isFalse();
        assertThat(scenario.at("/verdict").asString()).isEqualTo("not-exact");
    }

    @Test
    void aScenarioDeclaredToVaryIsMeasuredOnce() throws Exception {
        efforts.count(AT, "chance", 1, "--delivery", POINT, "--varies").ends(0);
        assertThat(efforts.scenario().at("/exact").asBoolean()).isFalse();

        assertThat(efforts.count(AT, "10", 1, "--varies").ends(0).out())
                .containsPattern(" unconfirmed, measured once +counted")
                .doesNotContain("exact:");
    }

    /** The runs of 10 and 20 messages agree in all that they have in common. */
    @Test
    void aLateDisturbanceInOneJvmIsNotExact() throws Exception {
        Measurement late = efforts.count(AT, "late", 1, "--delivery", POINT, "--exact");
        assertThat(late.ends(4).out())
                .contains(
                        "not exact", "In the run of 20 messages in 2 fresh JVMs: ", Effort.class.getName() + ".handle");
        assertThat(efforts.scenario().at("/verdict").asString()).isEqualTo("not-exact");

        late.withoutExact().judged(folder, "--json", JSON).ends(0);
        assertThat(efforts.scenario().at("/exact").asBoolean()).isFalse();
    }

    @Test
    void aScenarioDeclaredToVaryStillBreaksDefaultLimits() throws Exception {
        efforts.count(AT, "10", 1, "--varies", "--save-baseline", "main").ends(0);

        // whether these few nanoseconds exceed the default limit's floor depends on the prices
        assertThat(efforts.count(AT, "35", 5, "--varies", "--baseline", "main", "--limit", ANY_TIME, "--verbose")
                        .ends(3)
                        .out())
                .contains("broke 2 default limits");
        assertThat(efforts.scenario().at("/proof/measurements").asInt()).isEqualTo(3);
    }

    @Test
    void judgesVaryingCountsByTheirRange() throws Exception {
        String[] saving = {"--delivery", POINT, "--limit", "*:instructions<=100000", "--save-baseline", "main"};
        Measurement first = efforts.count(AT, "chance", 1, saving).ends(0);
        assertThat(first.out()).containsPattern("varies by .*% +pass \\(1 limit\\)");
        assertThat(first.judged(folder, "--verbose").out())
                .containsPattern(
                        "varies: .* to .* instructions, 1\\.0 objects, 32\\.0 bytes per message, in messages 6 to 15"
                                + " of");
        assertThat(efforts.scenario().at("/range/jvms").asInt()).isGreaterThanOrEqualTo(3);
        assertThat(first.judged(folder, "--limit", "*:instructions<=10").ends(3).out())
                .containsOnlyOnce("  --limit\n");
        assertThat(folder.resolve("baselines/main.txt")).content().contains("\n  lowest ", "\n  highest ");

        String[] judged = {"--baseline", "main", "--limit", "*:instructions<=+1000000%", "--limit", ANY_TIME};
        CHANCE.get().withoutExact().judged(folder, judged).ends(0);
        Measurement heavier = efforts.count(AT, "chance", 2, "--delivery", POINT);
        assertThat(heavier.judged(folder, judged).ends(3).out())
                .containsOnlyOnce("  default\n")
                .contains("objects<=+2%");
    }
}
