package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What {@code postage read}, and so the plugins, do with neither a baseline nor a limit. */
final class BuildServerReadTest extends ReadCommandFixture {
    @Test
    void onlyCountingIsNoPassOnABuildServer() {
        assertThat(onServer(4, "read").out())
                .startsWith("No verdict: there is neither a limit nor a baseline for the tests.")
                .contains("save a baseline and commit", "counted, with no limit to check (exit code 4)");
        assertThat(read(0).out()).doesNotContain("No verdict");
    }

    @Test
    void eitherALimitOrABaselineIsEnough() {
        onServer(0, "read", "--limit", "*.removes:objects<=1000");
        onServer(0, "read", "--save-baseline", "main", "--strict");
        onServer(0, "read");
        onServer(4, "read", "--no-baseline");
    }

    @Test
    void aModuleWithoutTestsNeedsNeither() throws IOException {
        write("one.counts", "17.0.15+6", List.of());
        write("two.counts", "17.0.15+6", List.of());
        onServer(0, "read", "--allow-empty");
    }

    private TestConsole onServer(int exitCode, String... words) {
        TestConsole console = new TestConsole(folder, Map.of("CI", "true"));
        assertThat(console.execute(words)).as(console::err).isEqualTo(exitCode);
        return console;
    }
}
