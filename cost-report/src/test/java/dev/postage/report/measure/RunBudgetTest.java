package dev.postage.report.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.SampleProgram;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RunBudgetTest {
    private static final List<Long> USUAL = List.of(1L, 1_000L, 2_000L);

    @ParameterizedTest
    @CsvSource({
        "50000, 1000, 1000",
        "50001, 1000, 100",
        "500000, 1000, 100",
        "500001, 100, 10",
        "5000000, 100, 10",
        "5000001, 10, 10",
        "50000000, 10, 10",
        "50000001, 2, 2"
    })
    void countsFewerMessagesTheMoreEachCosts(long effort, long messages, long operations) {
        assertThat(RunBudget.length(effort, 1_000)).isEqualTo(messages);
        assertThat(RunBudget.lengthOfBenchmark(effort, 1_000)).isEqualTo(operations);
    }

    @Test
    void lowersAnyLengthToPowersOfTen() {
        assertThat(RunBudget.length(2_500_000, 200)).isEqualTo(200);
        assertThat(RunBudget.length(2_500_001, 200)).isEqualTo(100);
        assertThat(RunBudget.shorterLengths(60_000_000, 300)).containsExactly(2L, 10L, 100L);
        assertThat(RunBudget.shorterLengths(500_000, 1_000)).isEmpty();
    }

    @Test
    void weighsWorkThatTakesNoInstructions() {
        Counts sleep = new Counts(5, 0, 0, new TreeMap<>(Map.of("waits.micros", 100_000L)));

        assertThat(RunBudget.effort(sleep)).isEqualTo(10_000_005);
        assertThat(RunBudget.effort(new Counts(3, 1, 8_000))).isEqualTo(1_003);
    }

    @Test
    void weighsAJvmWithItsStartAndOtherThreads() throws RunException {
        SampleProgram program = new SampleProgram()
                .method("Main", "message", "()V", new long[] {700, 0, 0}, new long[] {30, 0, 0})
                .helper("helper", 2);

        assertThat(RunBudget.effort(Run.withDeliveryPoint(10, program.counts(10), ThreadFilter.standard())))
                .isEqualTo(RunBudget.JVM_START + 1_020);
    }

    @ParameterizedTest
    @CsvSource({"1000, 1000", "100, 100", "10, 10", "2, 2", "300, 1000"})
    void followsOnlyALengthThatItCouldHaveChosen(long saved, long length) {
        MessageCount messages = MessageCount.atMost(USUAL);
        messages.follow(saved);

        assertThat(messages.deliveries()).containsExactly(1L, length, 2 * length);
    }

    @Test
    void keepsTheLengthThatTheUserGave() {
        MessageCount messages = MessageCount.exactly(USUAL);
        messages.follow(10);

        assertThat(messages.deliveries()).isEqualTo(USUAL);
    }
}
