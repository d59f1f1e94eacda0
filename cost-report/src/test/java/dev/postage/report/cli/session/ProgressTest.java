package dev.postage.report.cli.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private final Progress progress = new Progress();

    @Test
    void namesTheOpenActivitiesAndTheTime() {
        try (Progress.Activity outer = progress.begin("building main")) {
            assertThat(lineAfter(10)).isEqualTo("postage: still running after 10 s: building main");

            outer.describe("measuring main");
            Progress.Activity inner = progress.begin("run 2 of 5");
            assertThat(lineAfter(90)).isEqualTo("postage: still running after 1 min 30 s: measuring main, run 2 of 5");

            inner.close();
            assertThat(lineAfter(120)).isEqualTo("postage: still running after 2 min 0 s: measuring main");
        }
        assertThat(lineAfter(150)).isEmpty();
    }

    @Test
    void isSilentWhileABarIsDrawn() {
        progress.begin("measuring main");
        Progress.Activity bar = progress.begin("run 2 of 5", true);
        assertThat(lineAfter(10)).isEmpty();

        bar.close();
        assertThat(lineAfter(20)).isNotEmpty();
    }

    @Test
    void logsEverLessOftenButAtLeastEveryFiveMinutes() {
        assertThat(Progress.interval(Duration.ofSeconds(10))).hasSeconds(30);
        assertThat(Progress.interval(Duration.ofSeconds(40))).hasSeconds(120);
        assertThat(Progress.interval(Duration.ofHours(1))).hasMinutes(5);
    }

    @Test
    void updatesOneLineInATerminalAndErasesItBeforeOtherOutput() {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        PrintStream terminal = new PrintStream(screen, true, StandardCharsets.UTF_8);
        progress.begin("building");

        progress.draw(terminal, Duration.ofSeconds(10), 80);
        progress.draw(terminal, Duration.ofSeconds(11), 80);
        new PrintStream(progress.yieldingTo(screen), true, StandardCharsets.UTF_8).print("done");

        String erased = "\r" + " ".repeat(43) + "\r";
        assertThat(screen.toString(StandardCharsets.UTF_8))
                .isEqualTo("postage: still running after 10 s: building" + erased
                        + "postage: still running after 11 s: building" + erased + "done");
    }

    private String lineAfter(int seconds) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        progress.print(new PrintStream(printed, true, StandardCharsets.UTF_8), Duration.ofSeconds(seconds));
        return printed.toString(StandardCharsets.UTF_8).strip();
    }
}
