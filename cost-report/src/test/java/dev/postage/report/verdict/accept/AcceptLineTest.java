package dev.postage.report.verdict.accept;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AcceptLineTest {
    @ParameterizedTest
    @CsvSource({
        "a read for each item, +0% linear",
        "+40% and a read for each item, +40% linear",
        "+40%+3 and a read for each item, +40%+3 linear"
    })
    void readsAndWritesAReadForEachItemInWords(String words, String ceiling) {
        AcceptLine line = AcceptLine.parse("abc1234", "* `Postage-Accept: shop.Stock#total, #list " + words + "`")
                .orElseThrow();

        assertThat(line.causes()).contains("shop.Stock#total", "shop.Stock#list");
        assertThat(line.ceiling()).hasToString(ceiling);
        assertThat(line.ceiling().written(List.of())).isEqualTo(words);
    }
}
