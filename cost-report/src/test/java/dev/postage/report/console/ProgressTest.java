package dev.postage.report.console;

import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.sample.Samples.cost;
import static dev.postage.report.verdict.Judging.judge;
import static dev.postage.report.verdict.Judging.limits;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Scenario;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private final Progress progress = new Progress();
    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
    private Duration elapsed = Duration.ZERO;

    @Test
    void logsEachStepOnceAndThenEveryHalfMinute() {
        show(false, 120);
        progress.step("building main");
        runUntil(5);
        progress.step("testing main");
        progress.detail("3 tests done");
        runUntil(40);
        progress.step("building main");
        progress.begin("run 2 of 5");
        runUntil(70);
        progress.endAll();
        runUntil(200);

        assertThat(lines())
                .containsExactly(
                        "postage: [0:00] building main",
                        "postage: [0:05] testing main",
                        "postage: [0:35] testing main, 3 tests done",
                        "postage: [1:05] building main, run 2 of 5");
    }

    @Test
    void quotesSeveralShortFailuresButOnlyOneLongOne() {
        assertThat(IntStream.of(1, 3, 30, 30, 1).mapToObj(progress::hasRoomFor))
                .containsExactly(true, true, true, false, false);
    }

    @Test
    void leavesNothingInTheLogOfAQuickCommand() {
        show(false, 120);
        progress.begin("reading the counts files");
        runUntil(9);
        assertThat(lines()).isEmpty();

        runUntil(10);
        assertThat(lines()).containsExactly("postage: [0:10] reading the counts files");
    }

    @Test
    void updatesOneLineInATerminalAndErasesItBeforeOtherOutput() {
        show(true, 30);
        progress.step("testing main");
        runUntil(1);
        progress.detail("1,200 tests done");
        runUntil(2);
        print("done\n");

        assertThat(screen.toString(StandardCharsets.UTF_8))
                .isEqualTo("postage: [0:01] testing main" + erased(28) + "postage: [0:02] testing ..." + erased(27)
                        + "done\n");
    }

    @Test
    void leavesTheStepOnATerminalWhileABuildPrintsItsOwnOutput() {
        show(true, 80);
        progress.step("running your build");
        progress.step("");
        runUntil(3);

        assertThat(lines()).containsExactly("postage: [0:00] running your build");
    }

    @Test
    void doesNotOverwriteAnUnfinishedLineOfAProgram() {
        show(true, 80);
        progress.step("measuring");
        print("Loading");
        runUntil(1);
        print(" done\n");
        runUntil(2);

        assertThat(lines()).containsExactly("Loading done", "postage: [0:02] measuring");
    }

    @Test
    void numbersRunsAcrossMeasurements() {
        RunCounter runs = progress.runs();
        runs.expect(2);
        List<String> first = List.of(runs.next(), runs.next(), runs.next());
        runs.expect(2);

        assertThat(first).containsExactly("run 1 of 2", "run 2 of 2", "run 3 of 3");
        assertThat(runs.next()).isEqualTo("run 4 of 5");
    }

    @Test
    void saysThatALimitIsBrokenWhileItsLinesAreMeasured() throws Exception {
        show(false, 120);
        PrintStream ignored = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        ConsoleProgress listener = new ConsoleProgress(new Console(
                new Console.Streams(ignored, ignored, false, false, new ClosedPipe()),
                Map.of(),
                Path.of(""),
                new SummaryLine(),
                progress));
        Cost cost = cost(Scenario.of("orders", Expectation.OPEN), consumer(100, 1, 16));

        listener.counted(List.of(judge(List.of(), cost).judge(cost, limits("objects<=0"))));
        listener.runBegins("orders", 20);
        runUntil(10);

        assertThat(lines()).containsExactly("postage: [0:10] a limit is broken, run 1 of 1 (orders with n = 20)");
    }

    private void show(boolean live, int columns) {
        progress.showOn(new Progress.Display(
                new PrintStream(screen, true, StandardCharsets.UTF_8), live, columns, () -> elapsed));
    }

    private void runUntil(int seconds) {
        while (elapsed.toSeconds() < seconds) {
            elapsed = elapsed.plusSeconds(1);
            progress.tick();
        }
    }

    private void print(String text) {
        new PrintStream(progress.yieldingTo(screen), true, StandardCharsets.UTF_8).print(text);
    }

    private static String erased(int columns) {
        return "\r" + " ".repeat(columns) + "\r";
    }

    private List<String> lines() {
        return screen.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
