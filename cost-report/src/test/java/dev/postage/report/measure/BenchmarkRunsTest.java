package dev.postage.report.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.Counts;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BenchmarkRunsTest {

    @ParameterizedTest
    @CsvSource({"1, 1000", "50000, 1000", "50001, 100", "500000, 100", "500001, 10", "25000000, 10", "25000001, 2"})
    void countsFewerOperationsTheMoreEachCosts(long instructions, long operations) {
        assertThat(BenchmarkRuns.lengthFor(new Counts(instructions, 0, 0), 1_000))
                .isEqualTo(operations);
    }

    @Test
    void weighsWorkThatTakesNoInstructions() {
        Counts sleep = new Counts(5, 0, 0, new TreeMap<>(Map.of("waits.micros", 100_000L)));

        assertThat(BenchmarkRuns.lengthFor(sleep, 1_000)).isEqualTo(10);
        assertThat(BenchmarkRuns.lengthFor(new Counts(3, 1, 1 << 20), 1_000)).isEqualTo(100);
    }
}
