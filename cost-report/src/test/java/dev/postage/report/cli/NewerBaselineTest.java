package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No command does any work if it would have to save over the baseline of a newer release. */
final class NewerBaselineTest {
    @TempDir
    private Path folder;

    /** Neither the JDK nor any counts file exists, so a command that got further would fail with another message. */
    @ParameterizedTest
    @CsvSource({
        "count --java nowhere --save-baseline main -- -cp . Main {n}, main.txt, baseline-version 99",
        "flame --java nowhere --save-baseline main -- -cp . Main {n}, main.Main.tree, call-tree-version 99",
        "read --save-baseline main, main.tests, baseline-version 99"
    })
    void isRefusedBeforeAnythingIsMeasured(String command, String name, String version) throws IOException {
        Path file = Files.createDirectories(folder.resolve("baselines")).resolve(name);
        Files.writeString(file, version + "\n");
        TestConsole console = new TestConsole(folder, Map.of());

        assertThat(console.execute(command.split(" "))).as(console::err).isEqualTo(1);

        assertThat(console.err()).contains(name + ":1: ", version, "If a newer release of Postage saved this file");
        assertThat(console.out()).isEmpty();
        assertThat(file).hasContent(version);
    }
}
