package dev.postage.report.document.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Amount;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.ScopedLimit;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LimitFormatterTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            +300%+50000 | 20000 | 300 % more
            +300%+50000 | 100   | 50,000 more
            +300%+50000 |       | 300 % or 50,000 more
            +0%+0.2     | 5     | 1 more in 5 runs
            +0%+0.3     | 5     | 0.3 more
            +0%+1       | 5     | 1 more
            +0%         | 5     | no more
            -10%        | 5     | 10 % less
            12          | 5     | 12
            """)
    void saysThePartOfALimitThatDecides(String bound, Long before, String words) throws LimitException {
        Optional<Amount> baseline = Optional.ofNullable(before).map(total -> new Amount(total, 1));

        assertThat(LimitFormatter.inWords(ScopedLimit.parse("*:bytes<=" + bound).limit(), baseline, "run"))
                .isEqualTo(words);
    }
}
