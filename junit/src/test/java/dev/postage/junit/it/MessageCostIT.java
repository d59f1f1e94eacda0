package dev.postage.junit.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests with {@code @MessageCost} pass and fail as their limits say, wherever they run. */
class MessageCostIT {
    private static final String SAMPLES = "dev.postage.junit.samples.";
    private static final String GROWTH = "--select-method=" + SAMPLES + "FrameCosts#growth";

    @TempDir
    private Path project;

    @BeforeEach
    void makeProject() throws IOException {
        Files.createDirectories(project.resolve("src/test"));
        Files.createDirectories(project.resolve("target"));
    }

    @Test
    void countsTheBodyOfEachTest() throws IOException, InterruptedException {
        Console.Ended ended = run(List.of(), "--select-class=" + SAMPLES + "FrameCosts");
        assertThat(ended.exitCode()).as(ended.out()).isZero();
        assertThat(ended.out())
                .contains(SAMPLES + "FrameCosts#frame: 19.0 instructions, 1.0 objects, 80.0 bytes per message (exact)")
                .contains(SAMPLES + "FrameCosts#growth: 9.0 instructions, 1.0 objects, 80.0 bytes per message (exact)")
                .contains(SAMPLES + "FrameCosts$Inner#named: ");
        assertThat(project.resolve("target/postage/" + SAMPLES + "FrameCosts.frame.json"))
                .content()
                .contains("\"exact\" : true");
    }

    @Test
    void oneMoreArrayBreaksALimit() throws IOException, InterruptedException {
        Console.Ended ended = run(List.of("-Dmore.arrays=1"), "--select-method=" + SAMPLES + "FrameCosts#frame");
        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.out())
                .contains("2.0 objects per message found, at most 1.0 expected")
                .contains("160.0 bytes per message found, at most 80.0 expected")
                .contains(SAMPLES + "FrameCosts.allocate()");
    }

    @Tag("ci")
    @Test
    void growthIsHeldAgainstWhatIsRecordedBesideTheTests() throws IOException, InterruptedException {
        Path recorded = project.resolve("src/test/postage/" + SAMPLES + "FrameCosts.txt");
        Console onServer = new Console(project, Map.of("TF_BUILD", "True"));
        assertThat(onServer.run(List.of(), GROWTH).out())
                .contains("No baseline to compare with", "the variable TF_BUILD");
        assertThat(onServer.run(List.of(), "--select-method=" + SAMPLES + "FrameCosts#unlimited")
                        .exitCode())
                .isEqualTo(1);
        assertThat(recorded).doesNotExist();

        Console.Ended recording = new Console(project, Map.of("CI", "false")).run(List.of(), GROWTH);
        assertThat(recording.exitCode()).isZero();
        assertThat(recording.out()).contains("80.0 bytes per message (exact)");
        assertThat(recorded).exists();
        Console.Ended compared = onServer.run(List.of(), GROWTH);
        assertThat(compared.exitCode()).isZero();
        assertThat(compared.out()).contains("80.0 bytes per message (one JVM)");

        Console.Ended grown = run(List.of("-Dmore.arrays=1"), GROWTH);
        assertThat(grown.exitCode()).isEqualTo(1);
        assertThat(grown.out())
                .contains("2.0 objects per message found, at most 1.0 expected, 1.0 recorded")
                .contains("Allocated types that grew most")
                .contains("byte[]");
        assertThat(run(List.of("-Dmore.arrays=1", "-Dpostage.cost=renew"), GROWTH)
                        .exitCode())
                .isZero();
        assertThat(run(List.of("-Dmore.arrays=1"), GROWTH).exitCode()).isZero();
    }

    @Test
    void callsAreLimitedAndKeptInTheBaseline() throws IOException, InterruptedException {
        String selected = "--select-class=" + SAMPLES + "CallCosts";
        String prices = "calls(" + SAMPLES + "CallCosts.Prices#";

        Console.Ended recording = run(List.of(), selected);
        assertThat(recording.exitCode()).as(recording.out()).isZero();
        assertThat(project.resolve("src/test/postage/" + SAMPLES + "CallCosts.txt"))
                .content()
                .contains(" 1 16 " + prices + "<init>)=1 " + prices + "objects)=1\n");

        Console.Ended grown = run(List.of("-Dmore.calls=2"), selected);
        assertThat(grown.exitCode()).isEqualTo(1);
        assertThat(grown.out())
                .contains("3.0 " + prices + "objects) per message found, at most 1.0 expected, 1.0 recorded");
    }

    @Test
    void saysWhatCannotBeMeasured() throws IOException, InterruptedException {
        String out = run(List.of(), "--select-class=" + SAMPLES + "WrongCosts").out();
        assertThat(out)
                .contains("has both @Test and @MessageCost")
                .contains("WrongCosts#fifty has messages = 50")
                .contains("WrongCosts declares no method meant")
                .contains("objects<=few", "value 'few' found, expected a number")
                .contains("WrongCosts#once could not be measured: the test failed at message 2 of 200:"
                        + " java.lang.IllegalStateException: run 2 of what works once. It runs once for each message")
                .contains("#locked could not be measured: the test's setup failed in the JVM that measures it, before"
                        + " any message had passed: java.nio.channels.OverlappingFileLockException")
                .contains("WrongCosts#neverCalled could not be measured", "Correct inside in @MessageCost")
                .doesNotContainPattern(" --[a-z]");
    }

    @Test
    void measuresNothingWhereABuildSaysSo() throws IOException, InterruptedException {
        Console.Ended ended = run(
                List.of("-Dmore.arrays=1", "-Dpostage.cost=skip"), "--select-method=" + SAMPLES + "FrameCosts#frame");
        assertThat(ended.exitCode()).isZero();
        assertThat(ended.out()).contains("not measured: postage.cost is skip");
    }

    private Console.Ended run(List<String> options, String... selected) throws IOException, InterruptedException {
        return new Console(project, Map.of()).run(options, selected);
    }
}
