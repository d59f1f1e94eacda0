package dev.postage.report.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.MessageLog;
import dev.postage.agent.counts.PeakMemory;
import dev.postage.report.cost.Peak;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.SteadyMessages;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PeakMeasurementTest {
    @Test
    void aMessageThatIsLargerByMoreThanNoiseIsWatchedToo() {
        assertThat(PeakMeasurement.hasLarger(watched(500, 0, 10_000, 11_024))).isFalse();
        assertThat(PeakMeasurement.hasLarger(watched(500, 0, 10_000, 11_025))).isTrue();
    }

    @Test
    void theHigherPeakCountsWithTheHigherBound() {
        Peak peak = PeakMeasurement.of(watched(500, 10, 10_000, 0).max(watched(490, 300, 20_000, 0)), 10_000);

        assertThat(peak.bytes()).isEqualTo(500);
        assertThat(peak.error()).isEqualTo(290);
    }

    @Test
    void linesAreNamedOnlyIfThePeakIsAtLeastItsError() {
        PeakMemory clear = watched(500, 500, 10_000, 0);
        PeakMemory vague = watched(500, 501, 10_000, 0);

        assertThat(PeakMeasurement.of(clear, 10_000).lines())
                .map(LineCost::position)
                .containsExactly("Till.add(Till.java:7)");
        assertThat(PeakMeasurement.of(vague, 10_000).lines()).isEmpty();
    }

    @Test
    void aLapThatIsTooSmallForAMessageGivesNoPeak() {
        PeakMemory iteration = watched(100, 0, 4_999, 0);

        assertThat(PeakMeasurement.of(iteration, 10_000).problem()).contains(PeakMemory.NO_MESSAGE);
    }

    @Test
    void aFailureOfTheSecondRunIsNotHiddenByTheFirst() {
        Peak peak = PeakMeasurement.of(PeakMemory.failed("Too small."), 10_000);

        assertThat(peak.problem()).contains("Too small.");
    }

    private static PeakMemory watched(long bytes, long error, long allocated, long largest) {
        List<PeakMemory.Line> lines = List.of(new PeakMemory.Line("shop.Till", "add", "Till.java", 7, bytes));
        return new PeakMemory("", bytes, error, allocated, lines, new PeakMemory.Message(7, largest));
    }

    @Test
    void theLargestMessageOfEachOtherSortIsWatched() {
        long[] bytes = {1_000, 1_010, 50_000, 50_100, 1_000, 7_000};
        List<String> kinds = List.of("A", "A", "A", "A", "B", "A");

        assertThat(PeakMeasurement.samples(SteadyMessages.of(new MessageLog(kinds, Map.of("bytes", bytes), -1, ""), 6)))
                .containsExactly(3, 5, 4);
    }
}
