package dev.postage.report.runs;

import static dev.postage.report.sample.RandomInput.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.sample.RandomInput;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The sparse extra metrics behave like an ordinary map without zeros. */
final class CountsTest {
    @Test
    void subtractsKeyByKeyAndDropsZeros() {
        forAll(200, input -> {
            SortedMap<String, Long> one = extraMetrics(input);
            SortedMap<String, Long> other = extraMetrics(input);
            TreeMap<String, Long> expected = new TreeMap<>(one);
            other.forEach((key, value) -> expected.merge(key, -value, Long::sum));
            expected.values().removeIf(value -> value == 0);

            Counts difference = new Counts(0, 0, 0, one).minus(new Counts(0, 0, 0, other));

            assertThat(difference.extra()).isEqualTo(expected).hasSameHashCodeAs(expected);
            assertThat(difference).isEqualTo(new Counts(0, 0, 0, expected));
        });
    }

    @Test
    void theExactPartHasRequestedMetricsButNoBuiltInOnesOrItems() {
        Counts counts = new Counts(
                1, 2, 3, new TreeMap<>(Map.of("calls(a.B#c)", 1L, "locks", 2L, "sql.statements[call f()]", 3L)));

        assertThat(counts.exactPart()).isEqualTo(new Counts(1, 2, 3, new TreeMap<>(Map.of("calls(a.B#c)", 1L))));
    }

    private static SortedMap<String, Long> extraMetrics(RandomInput input) {
        return new TreeMap<>(input.map(4, () -> input.textOf("abcde", 1, 1), () -> input.longBetween(-2, 2)));
    }

    @Test
    void findsAStandardOrAnExtraMetricByItsLabel() {
        Counts counts = Counts.of("instructions", 1)
                .plus(Counts.of("blocks", 2))
                .plus(Counts.of("bytes", 3))
                .plus(Counts.of("waits", 4));

        assertThat(counts).isEqualTo(new Counts(1, 2, 3, new TreeMap<>(Map.of("waits", 4L))));
        assertThat(List.of("instructions", "blocks", "bytes", "waits", "locks"))
                .map(counts::value)
                .containsExactly(1L, 2L, 3L, 4L, 0L);
    }
}
