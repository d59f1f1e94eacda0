package dev.postage.report.runs.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PricesTest {
    private static final String TABLE =
            Stream.of(Work.values()).map(work -> work.key() + "\t0.5\n").collect(Collectors.joining());

    @Test
    void noKindOfWorkIsFree() {
        assertThat(Work.values()).allMatch(work -> Prices.shipped().of(work) > 0);
    }

    @Test
    void addsUpQuantityTimesPrice() {
        Prices prices = Prices.parse("# a comment\n" + TABLE + "clock\t25\n");

        assertThat(prices.of(Map.of(Work.CLOCK, 2, Work.BRANCH, 7))).isEqualTo(53.5);
    }

    @Test
    void rejectsAnIncompleteTableAndUnknownKinds() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Prices.parse(TABLE.replace("clock\t0.5\n", "")))
                .withMessage("clock needs a price of 0 or more");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Prices.parse(TABLE + "luck\t1\n"))
                .withMessageContaining("names no kind of work");
    }
}
