package dev.postage.report.compare.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.code.loops.DataMappings;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.TestReports;
import dev.postage.report.launch.LaunchException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which tests run again within one commit, and what becomes of them. The test {@code b} always passes. */
final class SuiteCounterTest {
    @TempDir
    Path folder;

    @ParameterizedTest(name = "{0}, then {1} without the agent and {2} with it")
    @CsvSource(delimiter = '|', textBlock = """
        a=9         |           |             |           | 9 | false |
        a skipped   |           |             |           |   | false |
        a=5 fails   | a fails   |             | FAILING   | 5 | false | now plain(a)
        a=5 fails   | a         | a=9         | RECOUNTED | 9 | true  | now plain(a), now plain(a b), now(a)
        a=5 hangs   | a         | a=9         | RECOUNTED | 9 | false | now plain(a b), now(a)
        a=5 hangs   | a         | a=7 hangs   | CUT_SHORT | 5 | false | now plain(a b), now(a)
        a=5 fails   | a skipped |             | FAILING   | 5 | false | now plain(a)
        a=5 retried |           | a=9         | RECOUNTED | 9 | true  | now(a)
        a=5 retried |           | a=5 retried | MISSING   |   | true  | now(a)
        a lost      |           | a=9         | RECOUNTED | 9 | true  | now(a)
        a lost      |           | a lost      | MISSING   |   | true  | now(a)
        """)
    void settlesATest(
            String first, String plain, String again, TestStatus status, Long instructions, boolean flaky, String runs)
            throws Exception {
        ScriptedBuilds builds = new ScriptedBuilds(
                folder, Map.of("now", first + "; b=1", "now plain", plain + "; b", "now again", again + "; b=1"));

        CountedSuites counted = builds.counted(ScriptedBuilds.NOW);

        assertThat(counted.tests().statuses().values())
                .containsExactlyElementsOf(Stream.ofNullable(status).toList());
        assertThat(counted.suites().get("").tests())
                .map(row -> row.ownInAllRuns().instructions())
                .containsExactlyElementsOf(
                        Stream.of(instructions, 1L).filter(Objects::nonNull).toList());
        assertThat(counted.tests().flaky()).isEqualTo(flaky);
        assertThat(String.join(", ", builds.runs)).isEqualTo("now(a b)" + (runs == null ? "" : ", " + runs));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        fails | now(a b), now plain(a), now plain(a b)
        hangs | now(a b), now plain(a b)
        """)
    void aTestThatPassesOnlyAloneIsFailing(String end, String runs) throws Exception {
        ScriptedBuilds builds = new ScriptedBuilds(
                folder, Map.of("now", "a=5 " + end + "; b=1", "now alone", "a=5", "now narrow", "a=5"));

        assertThat(builds.counted(ScriptedBuilds.NOW).tests().failing())
                .containsExactly(new ReportedTest("", "A", "runs"));
        assertThat(String.join(", ", builds.runs)).isEqualTo(runs);
    }

    @Test
    void theOnlyClassRunsOnceWithoutTheAgent() throws Exception {
        ScriptedBuilds builds = new ScriptedBuilds(folder, Map.of("now", "a=5 fails", "now plain", "a"));

        assertThat(builds.counted(ScriptedBuilds.NOW).tests().statuses()).containsValue(TestStatus.CUT_SHORT);
        assertThat(builds.runs).containsExactly("now(a)", "now plain(a)", "now(a)");
    }

    @Test
    void theTestsOfOtherModulesRunTooBeforeAFailureIsCleared() throws Exception {
        ScriptedBuilds other = new ScriptedBuilds(folder, Map.of("name", "lib", "now", "b=1"));
        ScriptedBuilds builds =
                new ScriptedBuilds(folder, Map.of("now", "a=5 fails", "now alone", "a=5")).beside(other);

        assertThat(builds.counted(ScriptedBuilds.NOW).tests().failing()).hasSize(1);
        assertThat(other.runs).containsExactly("now(b)", "now plain(b)");
    }

    @Test
    void runsTheWholeModuleIfATestCannotBeSelectedByItsClass() throws Exception {
        ScriptedBuilds builds = new ScriptedBuilds(
                folder, Map.of("now", "a=5 retried; b=1", "now narrow", "", "now again", "a=9; b=1"));

        assertThat(builds.counted(ScriptedBuilds.NOW).tests().recounted()).hasSize(1);
        assertThat(builds.runs).containsExactly("now(a b)", "now()", "now(a b)");
    }

    @ParameterizedTest
    @CsvSource({"crash, do not finish", "a, finish only without the agent"})
    void saysWhoseFaultACrashIs(String plain, String reason) throws Exception {
        ScriptedBuilds builds = new ScriptedBuilds(folder, Map.of("now", "crash", "now plain", plain));

        assertThatThrownBy(() -> builds.counted(ScriptedBuilds.NOW))
                .hasMessage("now has tests that " + reason + ": see its output in the log");
    }

    @Test
    void aBaselineInMemoryIsTheSameAfterTheCacheHasStoredIt() throws Exception {
        ScriptedBuilds builds =
                new ScriptedBuilds(folder, Map.of("now", "a=900 m0=500 json-api=70 objects=3 once=40 runs=4; b=1"));
        SavedSuite saved = SavedSuites.of(builds.counted(ScriptedBuilds.NOW), DataMappings.NONE)
                .baselines()
                .get("");

        assertThat(SuiteBaseline.parse(SuiteBaseline.format(saved)))
                .usingRecursiveComparison()
                .isEqualTo(saved);
    }

    @Test
    void findsTheLimitsThatMatchNoTest() throws Exception {
        assertThat(count("a=1").unmatched(List.of("A.*:objects<=1", "B.*:objects<=1")))
                .containsExactly("B.*:objects<=1");
    }

    @Test
    void refusesARunWhoseTestsLeftNoCounts() {
        assertThatThrownBy(() -> count("a lost"))
                .isInstanceOf(LaunchException.class)
                .hasMessageContaining("count");
    }

    @ParameterizedTest
    @CsvSource({"a=1 fails, a=1, true", "a skipped, a=1, true", "a=1 fails, a=1 fails, false", "a=1, a=1; c=1, false"})
    void aSavedRunLacksOnlyTheTestsThatHaveBegunToPass(String saved, String later, boolean lacks) throws Exception {
        SavedSuites before = SavedSuites.of(count(saved + "; b=1"), DataMappings.NONE);

        assertThat(before.lacksTestsOf(count(later + "; b=1").tests().outcomes()))
                .isEqualTo(lacks);
    }

    @Test
    void aSavedRunForgetsTheModulesThatAnotherBuildSkips() throws Exception {
        CountedSuites counted = count("a=1 fails; b=1");
        BuildResult whole = counted.build();
        BuildResult skipping = new BuildResult(
                List.of(),
                List.of(""),
                new TestReports(List.of(), Map.of()),
                Map.of(),
                whole.adjustments(),
                whole.log());
        SavedSuites saved = SavedSuites.of(counted, DataMappings.NONE);

        SavedSuites limited = saved.limitedTo(skipping);

        assertThat(saved.limitedTo(whole)).isEqualTo(saved);
        assertThat(limited.baselines()).isEmpty();
        assertThat(limited.tests().failing()).isEmpty();
        assertThat(limited.classes().main().modules()).isEmpty();
    }

    private CountedSuites count(String tests) throws Exception {
        return new ScriptedBuilds(folder, Map.of("now", tests)).counted(ScriptedBuilds.NOW);
    }
}
