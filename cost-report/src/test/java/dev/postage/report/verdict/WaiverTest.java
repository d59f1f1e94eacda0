package dev.postage.report.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class WaiverTest {
    @ParameterizedTest
    @EnumSource
    void aStoredReasonDecodesToExactlyItsWaiver(Waiver waiver) {
        Limit limit = Limit.defaultsFor(List.of(Metric.INSTRUCTIONS)).get(0);
        LimitCheck broken =
                new LimitCheck(limit, new Amount(2, 1), Optional.empty(), Optional.empty(), LimitCheck.Outcome.BROKEN);

        LimitCheck waived = waiver.applyTo(broken, "calls:a.B#c");

        assertThat(waived.outcome()).isEqualTo(LimitCheck.Outcome.HELD);
        assertThat(Waiver.values())
                .filteredOn(it -> it.explains(waived.waiver()))
                .containsExactly(waiver);
    }
}
