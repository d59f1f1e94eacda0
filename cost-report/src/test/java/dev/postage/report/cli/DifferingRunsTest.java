package dev.postage.report.cli;

import static dev.postage.report.sample.Samples.consumer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ThreadFilter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without a delivery point, JVMs can only be compared by their whole runs. */
final class DifferingRunsTest {
    @ParameterizedTest
    @CsvSource({"102, 10", "100, 20"})
    void namesTheFirstRunThatDiffersBetweenJvms(long inControl, long named, @TempDir Path folder) throws Exception {
        RunSet runs = RunSet.controlled(List.of(run(10, 100), run(20, 101)), List.of(run(10, inControl), run(20, 103)));
        Cost cost = Cost.of(Scenario.of("chance", Expectation.EXACT), List.of(runs), Owners.standard());
        TestConsole console = new TestConsole(folder, Map.of());

        assertThat(CountSteps.judge(console.console(), cost)).isEqualTo(4);
        assertThat(console.out()).contains("In the run of " + named + " messages in 2 fresh JVMs: ");
    }

    private static Run run(long messages, long instructionsPerMessage) throws RunException {
        return Run.whole(
                messages,
                consumer(instructionsPerMessage, 1, 16).countsWithoutDeliveryPoint(messages),
                ThreadFilter.standard());
    }
}
