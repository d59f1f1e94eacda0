package dev.postage.report.compare.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.loops.DataMappings;
import dev.postage.report.compare.selection.TestChoice;
import dev.postage.report.compare.selection.TestReach;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run of the classes A and B, of which B is edited, beside a base that also has C. */
final class PartialRunTest {
    private static final String BASE = "a=100k m0=50k; b=100k m0=50k; c=900k m1=800k";

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            small steps                     | a=110k m0=60k; b=90k m0=40k edited        | true  | true
            growth is for the rules         | a=200k m0=150k; b=100k m0=50k edited      | true  | false
            a fall may hide growth          | a=70k m0=20k; b=100k m0=50k edited        | false | true
            an edited test may fall         | a=100k m0=50k; b=10k m0=5k edited         | true  | true
            an edited test may be gone      | a=100k m0=50k                             | true  | true
            no other test may               | b=100k m0=50k edited                      | false | true
            a test may need the others      | a=100k m0=50k fails; b=100k m0=50k edited | false | true
            """)
    void standsAndMayBecomeABase(String story, String now, boolean stands, boolean mayBecomeBase) throws Exception {
        PartialRun run = run(now);

        assertThat(run.stands()).as(story).isEqualTo(stands);
        assertThat(run.mayBecomeBase()).as(story).isEqualTo(mayBecomeBase);
    }

    @Test
    void isComparedWithTheSameClassesOfTheBase() throws Exception {
        SavedSuites base = run("a=100k m0=50k; b=100k m0=50k edited").comparableBase();

        assertThat(base.baselines().get("").testNames().values()).containsOnly("A.runs", "B.runs");
        assertThat(base.methodCosts().rows().get("")).containsOnlyKeys("A.runs()V", "B.runs()V");
        assertThat(base.tests().ran()).extracting(ReportedTest::className).containsOnly("A", "B");
    }

    @Test
    void carriesTheOtherRowsForwardAndDropsThoseThatAreGone() throws Exception {
        SavedSuites carried = run("a=110k m0=60k").carriedForward(DataMappings.NONE);

        Map<String, Long> instructions = new HashMap<>();
        carried.baselines()
                .get("")
                .file()
                .scenarios()
                .forEach((row, entry) ->
                        instructions.put(row, entry.figures().steady().instructions()));
        assertThat(instructions).isEqualTo(Map.of("A.runs()V first", 110_000L, "C.runs()V first", 900_000L));
        assertThat(carried.methodCosts().rows().get("")).containsOnlyKeys("A.runs()V", "C.runs()V");
        assertThat(carried.methodCosts().rows().get("").get("A.runs()V")).contains(",60000,");
        assertThat(carried.tests().ran()).extracting(ReportedTest::className).containsExactlyInAnyOrder("A", "C");
    }

    private PartialRun run(String now) throws Exception {
        ScriptedBuilds builds = new ScriptedBuilds(folder, Map.of("change", "m0", "base", BASE, "now", now));
        CountedSuites base = builds.counted(ScriptedBuilds.BASE);
        TestChoice choice = new TestChoice(base.reach(TestReach.NONE), Set.of("B"), Set.of("A", "B"));
        return new PartialRun(choice, SavedSuites.of(base, DataMappings.NONE), builds.counted(ScriptedBuilds.NOW));
    }
}
