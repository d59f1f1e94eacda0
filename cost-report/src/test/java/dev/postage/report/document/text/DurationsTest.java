package dev.postage.report.document.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Amount;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DurationsTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0 ns",
        "0.004, 0 ns",
        "0.037, 0.04 ns",
        "0.254, 0.25 ns",
        "3, 3.0 ns",
        "9.97, 10 ns",
        "321.4, 320 ns",
        "996, 1.0 µs",
        "86400, 86 µs",
        "1549000, 1.5 ms",
        "-2640, -2.6 µs",
        "1234000000000, '1,200 s'"
    })
    void anEstimateHasTwoDigitsAndAUnit(BigDecimal nanoseconds, String text) {
        assertThat(Durations.of(nanoseconds)).isEqualTo(text);
    }

    @Test
    void aValueNextToItsLimitGetsTheDigitsThatTellThemApart() {
        assertThat(Durations.distinct(new BigDecimal("2013.4"), new BigDecimal("2000")))
                .isEqualTo("2.01 µs");
    }

    @ParameterizedTest
    @CsvSource({"1005, ''", "1034, +3 %", "377, -62 %", "12340, '+1,100 %'", "1, -99 %", "0, -100 %"})
    void aChangeIsInWholePercent(long now, String text) {
        assertThat(Durations.growth(new Amount(now, 1), new Amount(1_000, 1))).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"0, 0ns", "0.5, 0.5ns", "500, 500ns", "2000, 2us", "1500001, 1.500001ms"})
    void aLimitIsExactAndInAscii(BigDecimal nanoseconds, String text) {
        assertThat(Durations.inLimit(nanoseconds)).isEqualTo(text);
    }
}
