package dev.postage.junit.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests with {@code @MessageCost} pass and fail as their limits say, wherever they run. */
class MessageCostIT {
    private static final String SAMPLES = "dev.postage.junit.samples.";
    private static final String FRAME = "--select-method=" + SAMPLES + "FrameCosts#frame";

    /** The measured JVM has these too, so a test that fails there is not tried again with others. */
    private static final List<String> MEASURED_LOCALE =
            List.of("-Duser.language=en", "-Duser.country=US", "-Duser.timezone=UTC", "-Dfile.encoding=UTF-8");

    @TempDir
    private Path project;

    @BeforeEach
    void makeProject() throws IOException {
        Files.createDirectories(project.resolve("src/test"));
        Files.createDirectories(project.resolve("target"));
    }

    @Test
    void passesWithinItsLimitsOnABuildServer() throws IOException, InterruptedException {
        Console.Ended ended = Console.onBuildServer(project).run(List.of(), FRAME);
        assertThat(ended.exitCode()).as(ended.out()).isZero();
        assertThat(ended.out()).contains("FrameCosts#frame: 19.0 instructions, 1.0 objects, 80.0 bytes per message");
    }

    @Tag("ci")
    @Test
    void countsTheBodyOfATest() throws IOException, InterruptedException {
        Console.Ended ended = Console.local(project).run(List.of(), FRAME);
        assertThat(ended.exitCode()).as(ended.out()).isZero();
        assertThat(ended.out())
                .contains(SAMPLES + "FrameCosts#frame: 19.0 instructions, 1.0 objects, 80.0 bytes per message (exact)");
        assertThat(project.resolve("target/postage/" + SAMPLES + "FrameCosts.frame.json"))
                .content()
                .contains("\"exact\" : true");
    }

    @Tag("ci")
    @Test
    void oneMoreArrayBreaksALimit() throws IOException, InterruptedException {
        Console.Ended ended = Console.onBuildServer(project).run(List.of("-Dmore.arrays=1"), FRAME);
        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.out())
                .contains("2.0 objects per message exceeds the limit of 1.0")
                .contains("160.0 bytes per message exceeds the limit of 80.0")
                .contains("FrameCosts.allocate(FrameCosts.java:");
    }

    @Tag("ci")
    @Test
    void aNestedTestIsMeasuredAndFailsWithoutItsBaselineOnABuildServer() throws IOException, InterruptedException {
        Console.Ended ended = Console.onBuildServer(project)
                .run(List.of(), "--select-class=" + SAMPLES + "FrameCosts$Inner", "--include-classname=.*");
        assertThat(ended.exitCode()).as(ended.out()).isEqualTo(1);
        assertThat(ended.bytesOf(SAMPLES + "FrameCosts$Inner#named")).isEqualTo("0");
        assertThat(ended.out()).contains("No baseline to compare with", "the variable TF_BUILD");
        assertThat(project.resolve("src/test")).isEmptyDirectory();
    }

    @Tag("ci")
    @Test
    void saysWhatCannotBeMeasured() throws IOException, InterruptedException {
        String out = Console.local(project)
                .run(MEASURED_LOCALE, "--select-class=" + SAMPLES + "WrongCosts")
                .out();
        assertThat(out)
                .contains("has both @Test and @MessageCost")
                .contains("WrongCosts#fifty has messages = 50")
                .contains("WrongCosts declares no method meant")
                .contains("objects<=few", "invalid value 'few': use a number")
                .contains("WrongCosts#once could not be measured: the test failed at message 2 of 200:"
                        + " java.lang.IllegalStateException. It runs once for each message")
                .contains("| java.lang.IllegalStateException: run 2 of what works once")
                .contains("#locked could not be measured: the test's setup failed in the JVM that measures it, before"
                        + " any message had passed: java.nio.channels.OverlappingFileLockException")
                .contains("WrongCosts#neverCalled could not be measured", "Check 'inside' in @MessageCost")
                .doesNotContainPattern(" --[a-z]");
    }

    @Test
    void measuresNothingIfTheBuildSkipsCosts() throws IOException, InterruptedException {
        Console.Ended ended = Console.local(project).run(List.of("-Dmore.arrays=1", "-Dpostage.cost=skip"), FRAME);
        assertThat(ended.exitCode()).isZero();
        assertThat(ended.out()).contains("not measured: postage.cost is skip");
    }
}
