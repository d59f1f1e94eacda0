package dev.postage.report.verdict.accept;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AcceptLineTest {
    @ParameterizedTest
    @CsvSource({
        "a read for each item, +0% linear",
        "+40% and a read for each item, +40% linear",
        "+40% and a read for each item and up to 3 more of each new cost, +40%+3 linear",
        "a read for each item and up to 3 more SQL statements, +0%+3 linear",
        "up to 2 more shared locks, +0%+2",
        "+300% quadratic and up to 2 more HTTP calls, +300%+2 quadratic"
    })
    void readsAndWritesACeilingInWords(String words, String ceiling) {
        AcceptLine line = AcceptLine.parse("abc1234", "* `Postage-Accept: shop.Stock#total, #list " + words + "`")
                .orElseThrow();

        assertThat(line.causes()).contains("shop.Stock#total", "shop.Stock#list");
        assertThat(line.ceiling()).hasToString(ceiling);
        assertThat(line.ceiling().written(List.of())).isEqualTo(words);
    }

    @ParameterizedTest
    @CsvSource({
        "+0%+2, up to 2 more of each new cost",
        "+40%+3 and a read for each item, +40% and a read for each item and up to 3 more of each new cost"
    })
    void readsAnAmountThatFollowsThePercentage(String ceiling, String words) {
        assertThat(parse(ceiling)).isPresent().isEqualTo(parse(words));
    }

    @ParameterizedTest
    @ValueSource(strings = {"up to 2 more locks of hair", "up to 2 more", "and up to 2 more shared locks"})
    void refusesOtherWords(String words) {
        assertThat(parse(words)).isEmpty();
    }

    @Test
    void anAmountForTwoMetricsIsOneForAny() {
        Ceiling locks = parse("up to 2 more shared locks").orElseThrow().ceiling();
        Ceiling objects = parse("up to 5 more objects").orElseThrow().ceiling();

        assertThat(locks.max(objects).written(List.of())).isEqualTo("up to 5 more of each new cost");
    }

    private static Optional<AcceptLine> parse(String ceiling) {
        return AcceptLine.parse("abc1234", "Postage-Accept: a.Ids#next " + ceiling);
    }
}
