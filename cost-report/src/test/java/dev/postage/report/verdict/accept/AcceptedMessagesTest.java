package dev.postage.report.verdict.accept;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MessageCounts;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class AcceptedMessagesTest {
    @Test
    void aCauseInAllMessagesDoesNotCoverARegressionInAFew() {
        MessageCounts accepted = accepted(message -> message < 5 ? 8_500 : 500, 500_000);

        assertThat(accepted.all("instructions")).containsOnly(500L);
    }

    @Test
    void aCauseInSomeMessagesIsCoveredDespiteALittleGrowthInAll() {
        MessageCounts accepted = accepted(message -> message < 100 ? 9_100 : 100, 900_000);

        assertThat(accepted.of("instructions", 0)).isEqualTo(9_100);
    }

    @Test
    void growthThatTheCausesExplainIsAcceptedWhole() {
        MessageCounts accepted = accepted(message -> message < 5 ? 8_500 : 500, 540_000);

        assertThat(accepted.of("instructions", 0)).isEqualTo(8_500);
    }

    private static MessageCounts accepted(IntToLongFunction growth, long instructions) {
        long[] values = IntStream.range(0, 1000).mapToLong(growth).toArray();
        LimitCheck mean =
                Limit.defaultsFor(List.of(Metric.INSTRUCTIONS)).getFirst().check(new Amount(1, 1), new Amount(2, 1));
        return AcceptedMessages.of(
                new MessageCounts(1000, Map.of("instructions", values)), List.of(mean), new Counts(instructions, 0, 0));
    }
}
