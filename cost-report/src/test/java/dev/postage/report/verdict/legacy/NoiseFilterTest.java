package dev.postage.report.verdict.legacy;

import static dev.postage.report.verdict.legacy.LegacyThresholds.CHANCE_GROWTH_PERCENT;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NoiseFilterTest {
    @ParameterizedTest
    @CsvSource({
        "0, 5, 0, false",
        "1, 5, 0, true",
        "5, 5, 1, false",
        "5, 5, 0.5, false",
        "6, 6, 0.5, true",
        "2550, 5000, 0.5, false",
        "2600, 5000, 0.5, true"
    })
    void growthIsSignificantIfChanceIsUnlikelyToExplainIt(int grown, int tests, double rate, boolean significant) {
        assertThat(NoiseFilter.isSignificant(grown, tests, rate)).isEqualTo(significant);
    }

    /** The probability for one test is exactly the significance level. */
    @Test
    void aPartialSuiteNeedsMoreThanOneGrownTest() {
        double rate = CHANCE_GROWTH_PERCENT / 100.0;
        assertThat(NoiseFilter.isSignificant(1, 1, rate)).isFalse();
        assertThat(NoiseFilter.isSignificant(2, 2, rate)).isTrue();
    }
}
