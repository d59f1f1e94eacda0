package dev.postage.report.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.MessageLog;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SteadyMessagesTest {
    @Test
    void aValueIsUnstableIfTheJvmsAreMoreThanFivePerCentApart() {
        SteadyMessages both = messages(100, 100, 100).with(messages(100, 105, 106));

        assertThat(both.stable().all("instructions")).containsExactly(100L, 100L, MessageCounts.UNSTABLE);
    }

    @Test
    void aReplayedMessageIsNamedByItsPlaceInTheFile() {
        SteadyMessages replayed =
                messages(1, 2, 3).replaying(List.of("line 1", "line 2", "line 4"), List.of("a", "", "a"));

        assertThat(messages(1, 2, 3).name(2)).isEqualTo("message 6");
        assertThat(replayed.name(2)).isEqualTo("line 4");
        assertThat(replayed.kinds()).containsExactly("a", SteadyMessages.OTHER, "a");
        assertThat(replayed.select(List.of(0, 2)).numbers()).containsExactly(4L, 6L);
    }

    @Test
    void classesAreKindsOnlyIfThereAreSeveral() {
        MessageLog log = new MessageLog(List.of("shop.Event$Order", "shop.Refund"), Map.of(), -1, "");

        assertThat(SteadyMessages.of(log, 2).kinds()).containsExactly("Order", "Refund");
        assertThat(messages(1, 2).kinds()).isEmpty();
    }

    private static SteadyMessages messages(long... instructions) {
        List<String> classes = Collections.nCopies(instructions.length, "shop.Order");
        return SteadyMessages.of(
                new MessageLog(classes, Map.of("instructions", instructions), -1, ""), instructions.length);
    }
}
