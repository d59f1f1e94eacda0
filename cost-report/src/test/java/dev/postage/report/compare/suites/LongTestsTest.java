package dev.postage.report.compare.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.loops.DataMappings;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which commits are counted again for a test that the agent has stopped metering. {@link ScriptedTest} explains the runs. */
final class LongTestsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            no test is long              | m0+  | a=900k m0=800k                      | a=990k m0=890k                       | neither
            the change is elsewhere      | m0+  | a=900k m1=800k unmetered            | a=900k m1=800k unmetered             | neither
            only the base has a meter    | m0+  | a=600k mocks=300k m1=500k           | a=900k m1=500k unmetered             | neither
            only the branch has one      | m0+  | a=900k m1=500k unmetered            | a=600k mocks=300k m1=500k            | neither
            its total fell               | m0+  | a=900k m1=800k unmetered            | a=500k m1=400k unmetered             | both
            it varies a little           | m0+  | a=900k m1=800k own=500k unmetered   | a=905k m1=800k own=500k unmetered    | neither
            it grew                      | m0+  | a=900k m1=800k own=500k unmetered   | a=906k m1=800k own=500k unmetered    | both
            scaffolding hides its growth | m0+  | a=900k m1=900 own=900 unmetered     | a=901k m1=1900 own=1900 unmetered    | both
            it allocates more            | m0+  | a=900k m1=800k objects=50 unmetered | a=900k m1=800k objects=51 unmetered  | both
            it writes more files         | m0+  | a=900k file.writes=1 unmetered      | a=900k file.writes=2 unmetered       | both
            it runs a statement late     | m0+  | a=900k sql.statements=1 unmetered   | a=900k sql.statements=1 unmetered    | both
            it sends a request late      | m0+  | a=900k http.calls=1                 | a=900k http.calls=1 unmetered        | working tree
            it calls a mock late         | m0+  | a=900k mock.calls=1 unmetered       | a=900k mock.calls=1 unmetered        | both
            its later runs grew          | m0+  | a=900k m1=800k runs=2 unmetered     | a=990k first:a=900k runs=2 unmetered | both
            it has more runs             | m0+  | a=900k m1=800k unmetered            | a=900k m1=800k runs=2 unmetered      | both
            it has fewer runs            | m0+  | a=900k m1=800k runs=3 unmetered     | a=900k m1=800k runs=2 unmetered      | both
            it reaches the change late   | m0+  | a=900k m0=800k unmetered            | a=900k m0=800k unmetered             | both
            the same with a metered base | m0+  | a=900k m0=800k                      | a=900k m0=800k unmetered             | working tree
            it reaches the change early  | m0+  | a=900k m0=800k unmetered            | a=900k m0=800k                       | base
            it ran an upgraded library   | jars | a=900k json-bind=80k unmetered      | a=900k json-bind=80k unmetered       | both
            it is edited                 | m0+  | a=900k m1=800k unmetered            | a=900k m1=800k unmetered edited      | both
            it is new                    | m0+  | b=100                               | b=100; a=900k m1=800k unmetered      | working tree
            it is gone                   | m0+  | b=100; a=900k m1=800k unmetered     | b=100; a=1 removed                   | base
            """)
    void countsAgainWhereTheChangeMayAffectIt(String name, String change, String base, String now, String again)
            throws Exception {
        LongTests tests = longTests(builds(change, base, now), true);

        assertThat(tests.recountsBase()).isEqualTo(again.equals("base") || again.equals("both"));
        assertThat(tests.recountsWorkingTree()).isEqualTo(again.equals("working tree") || again.equals("both"));
    }

    @Test
    void aCachedBaseIsCountedAgainIfTotalsAreNotEnough() throws Exception {
        LongTests tests = longTests(builds("m0+", "a=900k m1=800k unmetered", "a=900k m1=800k"), false);

        assertThat(tests.recountsBase()).isTrue();
        assertThat(tests.note()).isEmpty();
    }

    @Test
    void aNoteNamesTheTestsThatWereComparedByTheirTotals() throws Exception {
        String run = "a=900k m1=800k unmetered; b=100 m0=50";

        assertThat(longTests(builds("m0+", run, run), true).note())
                .hasValueSatisfying(note -> assertThat(note).endsWith("own code: A.runs."));
    }

    private ScriptedBuilds builds(String change, String base, String now) throws Exception {
        return new ScriptedBuilds(folder, Map.of("change", change, "base", base, "now", now));
    }

    private static LongTests longTests(ScriptedBuilds builds, boolean totalsSuffice) throws Exception {
        SavedSuites before = SavedSuites.of(builds.counted(ScriptedBuilds.BASE), DataMappings.NONE);
        return LongTests.of(before, builds.counted(ScriptedBuilds.NOW), totalsSuffice);
    }
}
