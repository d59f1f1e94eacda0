package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the plugins' checks do with neither a baseline nor a limit. */
final class PluginGateTest extends ReadCommandFixture {
    private static final String NOTHING = "nothing was checked, because there is neither a baseline nor a limit";

    /** A check that gets as far as measuring ends with this, so that these tests start no JVM. */
    private static final String MEASURES = "--jobs 0 is out of range";

    @Test
    void testsFailOnlyOnABuildServer() {
        assertThat(onServer(4, "read", "--as-gate")).contains(NOTHING, "CI is set");
        read(0, "--as-gate");
        onServer(0, "read");
    }

    @Test
    void testsNeedEitherALimitOrABaseline() {
        onServer(0, "read", "--as-gate", "--limit", "*:objects<=1000");
        saveMain("--strict");
        onServer(0, "read", "--as-gate");
        onServer(4, "read", "--as-gate", "--no-baseline");
    }

    @Test
    void aModuleWithoutTestsNeedsNeither() throws IOException {
        write("one.counts", "17.0.15+6", List.of());
        write("two.counts", "17.0.15+6", List.of());
        onServer(0, "read", "--as-gate", "--allow-empty");
    }

    @Test
    void scenariosFailOnlyOnABuildServer() throws IOException {
        configure("");
        assertThat(onServer(4, "check", "--as-gate", "--jobs=0")).contains(NOTHING);
        assertThat(run(2, "check", "--as-gate", "--jobs=0").err()).contains(MEASURES);
    }

    @Test
    void scenariosNeedEitherALimitOrABaseline() throws IOException {
        configure("");
        assertThat(onServer(2, "check", "--as-gate", "--jobs=0", "--limit=*:objects<=1"))
                .contains(MEASURES);
        assertThat(onServer(2, "check", "--as-gate", "--jobs=0", "--baseline=main"))
                .contains(MEASURES);
        configure(", limits: [objects<=1]");
        assertThat(onServer(2, "check", "--as-gate", "--jobs=0")).contains(MEASURES);
    }

    private void configure(String more) throws IOException {
        Files.writeString(folder.resolve("postage.yaml"), """
                schema: 2
                scenarios:
                  - {name: row, classPath: [.], main: Main, arguments: ["{n}"]%s}
                """.formatted(more));
    }

    private String onServer(int exitCode, String... words) {
        TestConsole console = new TestConsole(folder, Map.of("CI", "true"));
        assertThat(console.execute(words)).as(console::err).isEqualTo(exitCode);
        return console.err();
    }
}
