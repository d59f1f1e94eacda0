package dev.postage.report.compare.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.MethodKey;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ModuleCountsTest {
    @Test
    void aRetryHasTheTotalsOfOneCleanRun(@TempDir Path folder) throws Exception {
        // no class can be selected, so both tests run twice
        Map<String, String> script = Map.of(
                "now", "a=300 m0=200 own=200 retried; b=100 m0=40 own=40",
                "now narrow", "",
                "now again", "a=1200 m0=500 m1=500 own=500; b=100 m0=40 own=40",
                "outside", "7");

        CountedSuites counted = new ScriptedBuilds(folder, script).counted(ScriptedBuilds.NOW);

        assertThat(counted.suites().get("").code().executed())
                .containsEntry(new MethodKey("Cart", "m0", "()V"), 500L + 40 + 7)
                .containsEntry(new MethodKey("Cart", "m1", "()V"), 500L + 7);
    }
}
