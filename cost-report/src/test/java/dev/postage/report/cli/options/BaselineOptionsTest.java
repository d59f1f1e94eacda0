package dev.postage.report.cli.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.cli.TestConsole;
import dev.postage.report.launch.LaunchException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class BaselineOptionsTest {
    @TempDir
    private Path folder;

    @Test
    void takesMainOrTheOnlyBaselineAndSaysWhich() throws Exception {
        TestConsole console = new TestConsole(folder, Map.of());

        assertThat(new BaselineOptions().choose(List.of("jdk25", "main"), console.console()))
                .contains("main");
        assertThat(new BaselineOptions().choose(List.of("release"), console.console()))
                .contains("release");
        assertThat(new BaselineOptions().choose(List.of(), console.console())).isEmpty();
        assertThat(console.err().lines())
                .containsExactly("Comparing with baseline 'main'", "Comparing with baseline 'release'");
    }

    @Test
    void givesNoVerdictIfTheChoiceIsAmbiguous() {
        assertThatThrownBy(() -> chosen(List.of("jdk17", "jdk25")))
                .isInstanceOfSatisfying(
                        LaunchException.class,
                        e -> assertThat(e.isNotComparable()).isTrue())
                .hasMessageContainingAll("jdk17, jdk25", "--baseline jdk17");
    }

    @Test
    void followsTheUser() throws Exception {
        assertThat(chosen(List.of("main"), "--baseline", "release")).contains("release");
        assertThat(chosen(List.of("main"), "--no-baseline")).isEmpty();
    }

    private Optional<String> chosen(List<String> existing, String... options) throws LaunchException {
        return CommandLine.populateCommand(new BaselineOptions(), options)
                .choose(existing, new TestConsole(folder, Map.of()).console());
    }
}
