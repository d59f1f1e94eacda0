package dev.postage.report.compare.throughput;

import static dev.postage.report.compare.throughput.Samples.sample;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks which bottleneck is reported. */
final class LimitTest {

    @Test
    void aBusyLoopHasNoExternalBottleneck() {
        Limit limit = Limit.of(List.of(sample(1, 10_000, 0.9, 0)), 100_000, 512);
        assertThat(limit).isEqualTo(new Limit(0.1, 0, 195, false, false, false));
    }

    @Test
    void aLoopThatIsIdleHalfTheTimeIsBrokerBound() {
        assertThat(Limit.of(List.of(sample(1, 10_000, 0.5, 0)), 100_000, 512).brokerBound())
                .isTrue();
        assertThat(Limit.of(List.of(sample(1, 10_000, 0.51, 0)), 100_000, 512).brokerBound())
                .isFalse();
    }

    @Test
    void aLoopWithAnEmptyQueueIsFeederBound() {
        Limit limit = Limit.of(List.of(sample(1, 10_000, 0.2, 0.1)), 100_000, 512);
        assertThat(limit.feederBound()).isTrue();
        assertThat(limit.brokerBound()).isFalse();
    }

    @Test
    void detectsOneRoundTripPerMessage() {
        assertThat(Limit.of(List.of(sample(1, 10_000, 0.9, 0)), 5_000, 1).roundTripBound())
                .isTrue();
        assertThat(Limit.of(List.of(sample(1, 10_000, 0.9, 0)), 4_999, 1).roundTripBound())
                .isFalse();
    }

    @Test
    void ignoresOneOutlierAmongThreeRuns() {
        Limit limit = Limit.of(
                List.of(sample(1, 10_000, 0.9, 0), sample(2, 10_000, 0.1, 0.8), sample(3, 10_000, 0.9, 0)),
                100_000,
                512);
        assertThat(limit.feederBound() || limit.brokerBound()).isFalse();
    }
}
