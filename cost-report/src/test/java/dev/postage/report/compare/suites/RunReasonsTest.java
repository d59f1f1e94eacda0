package dev.postage.report.compare.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each further run tells the user why it is needed. */
class RunReasonsTest {
    @TempDir
    Path folder;

    @Test
    void confirmsGrowthInItsClassesAndThenAmongAllTests() throws Exception {
        String cheap = "a=10k m0=5k; b=1k";

        assertThat(reasons(Map.of("change", "m0+", "base", cheap, "now", "a=90k m0=85k; b=1k", "now narrow", cheap)))
                .containsExactly("to confirm a higher cost", "to confirm a higher cost among all tests");
    }

    @Test
    void equalisesRandomDataAndChecksItBeforeAFailure() throws Exception {
        assertThat(reasons(Map.of("change", "m0+", "base", "a=10k m0=5k random", "now", "a=90k m0=85k random")))
                .startsWith("to give both sides equal random data", "to see if the random data still varies");
    }

    @Test
    void countsAnEditedTestAsItWas() throws Exception {
        assertThat(reasons(Map.of("change", "m0+", "base", "a=10k m0=5k", "now", "a=90k m0=85k edited")))
                .containsExactly("to count edited tests as they were");
    }

    @Test
    void triesAFailedTestWithoutTheAgentAndThenCountsItAgain() throws Exception {
        ScriptedBuilds builds = new ScriptedBuilds(folder, Map.of("now", "a=5 fails; b=1", "now plain", "a; b"));

        builds.counter(ScriptedBuilds.NOW).count("to count your change", /* inShard= */ false);

        assertThat(builds.reasons)
                .containsExactly(
                        "to count your change",
                        "to try failed tests without the agent",
                        "to try all tests without the agent",
                        "to repeat incomplete counts");
    }

    private List<String> reasons(Map<String, String> script) throws Exception {
        ScriptedBuilds builds = new ScriptedBuilds(folder, script);
        builds.compare();
        return builds.reasons.stream().distinct().toList();
    }
}
