package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.UncountedCode;
import dev.postage.report.sample.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How {@code postage read} adds up counts files, checks limits and reports mistakes. */
final class ReadCommandTest extends ReadCommandFixture {
    @Test
    void addsUpAllFilesOfTheUsualFolder() throws IOException {
        String table = read(0).out();
        Golden.matches("cli/read.txt", table);
        assertThat(read(0, "target/postage/*.counts").out()).isEqualTo(table);
        assertThat(read(0, "target/postage/one.counts", "target/postage").out()).isEqualTo(table);
    }

    @ParameterizedTest
    @CsvSource({
        "*.repeats:instructions<=780, 0",
        "*.repeats:instructions<=779, 3",
        "*.repeats:cold.blocks<=700, 0",
        "*.repeats:cold.blocks<=699, 3",
        "*.removes:bytes<=239, 3",
        "*.removes:bytes<=240, 0"
    })
    void aLimitIsOnEachRun(String limit, int exitCode) {
        read(exitCode, "--limit", limit);
    }

    @Test
    void whatWasNotCountedPassesNoLimit() throws IOException {
        write("two.counts", "17.0.15+6", List.of(new Coverage.Uncounted("a.B", "too large")), again(520));
        assertThat(read(0).out()).contains("lower bounds, because some code could not be counted: a.B, too large.");
        read(4, "--limit", "*:blocks<=1000");
        read(3, "--limit", "*:blocks<=1");
        assertThat(read(4, "--save-baseline", "main").err()).contains("baseline main was not saved");
        assertThat(folder.resolve("baselines")).doesNotExist();
    }

    @Test
    void namesTheUncountedInitialiserOfALibraryOnlyInTheDetails() throws IOException {
        Coverage.Uncounted initialiser = new Coverage.Uncounted("a.B#<clinit>()V", "too large" + UncountedCode.TRACED);
        write("two.counts", "17.0.15+6", List.of(initialiser), again(520));
        assertThat(read(0).out()).doesNotContain("a.B");
        assertThat(read(0, "--verbose").out()).contains("tests that were not counted", "a.B#<clinit>");
    }

    @Test
    void saysWhatIsWrong() throws IOException {
        Files.writeString(folder.resolve("text.counts"), "none");
        write("../empty.counts", "17.0.15+6", List.of());
        StringBuilder answers = new StringBuilder();
        for (String mistake : List.of(
                "nowhere.counts",
                "nowhere/*.counts",
                "text.counts",
                "target/empty.counts",
                "--baseline main",
                "--baseline a/b",
                "--limit *.adds:run.blocks<=1",
                "--limit *.adds:instructions<=linear",
                "--limit *.ads:blocks<=1",
                "--limit *:blocks<=+1%",
                "--limit *:calls(a.B#c)<=1",
                "--flame x.png",
                "--flame x.html")) {
            TestConsole console = new TestConsole(folder, Map.of());
            int exitCode = console.execute(("read " + mistake).split(" "));
            answers.append("$ postage read ").append(mistake).append('\n');
            answers.append(console.err().replace(folder.toString(), "FOLDER"));
            answers.append("exit code ").append(exitCode).append("\n\n");
        }
        Golden.matches("cli/read-mistakes.txt", answers.toString());
    }
}
