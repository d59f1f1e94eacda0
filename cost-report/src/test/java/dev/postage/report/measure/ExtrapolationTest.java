package dev.postage.report.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.Counts;
import org.junit.jupiter.api.Test;

final class ExtrapolationTest {
    private static final Extrapolation OVER = new Extrapolation(new Counts(1_000_000_000, 200_000, 0), 1_000);
    private static final Extrapolation FAR_OVER = new Extrapolation(new Counts(60_000_000_000L, 200_000, 0), 1_000);

    @Test
    void triesShorterRunsOnlyBeyondTheBudget() {
        assertThat(new Extrapolation(new Counts(500_000_000, 0, 0), 1_000).shorterLengths())
                .isEmpty();
        assertThat(OVER.shorterLengths()).containsExactly(100L);
        assertThat(OVER.shorterLengthsForLeaks()).isEmpty();
        assertThat(FAR_OVER.shorterLengths()).containsExactly(1L, 2L, 10L, 100L);
        assertThat(FAR_OVER.shorterLengthsForLeaks()).containsExactly(10L, 100L);
    }

    @Test
    void scalesToAllMessages() {
        assertThat(OVER.scaled(new Counts(100_000_001, 20_000, 0), 100))
                .isEqualTo(new Counts(1_000_000_010, 200_000, 0));
    }

    @Test
    void rejectsARunThatMissedAnObject() {
        assertThat(OVER.isMatchedBy(new Counts(1_000_000_010, 200_000, 0), MetricId.standard()))
                .isTrue();
        assertThat(OVER.isMatchedBy(new Counts(1_000_000_000, 199_999, 0), MetricId.standard()))
                .isFalse();
    }

    @Test
    void matchesInEffortIfOnlyACheapMetricDiffers() {
        assertThat(FAR_OVER.isMatchedInEffortBy(new Counts(60_000_000_000L, 240_000, 0)))
                .isTrue();
        assertThat(FAR_OVER.isMatchedInEffortBy(new Counts(50_000_000_000L, 200_000, 0)))
                .isFalse();
        assertThat(new Extrapolation(new Counts(1_000, 1, 80_000_000_000L), 1_000)
                        .isMatchedInEffortBy(new Counts(1_000, 1, 16_000)))
                .isFalse();
    }

    @Test
    void acceptsOnePercentIfTheFullRunWouldTakeMinutes() {
        assertThat(FAR_OVER.isMatchedBy(new Counts(59_400_000_000L, 199_999, 0), MetricId.standard()))
                .isTrue();
        assertThat(FAR_OVER.isMatchedBy(new Counts(59_399_999_999L, 200_000, 0), MetricId.standard()))
                .isFalse();
    }
}
