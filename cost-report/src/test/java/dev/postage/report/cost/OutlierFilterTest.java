package dev.postage.report.cost;

import static dev.postage.report.sample.Samples.consumer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.SampleProgram;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class OutlierFilterTest {
    private static final long MORE = 7;

    private static Run run(long n, SampleProgram program) throws RunException {
        return Run.withDeliveryPoint(n, program.counts(n), ThreadFilter.standard());
    }

    /** Runs of 1, 1000 and so often 2000 messages, whose handler costs a little more in some. */
    private static RunSet runs(long smaller, long... larger) throws RunException {
        RunSet runs = RunSet.of(List.of(
                run(1, consumer(100, 1, 16)),
                run(1000, consumer(100 + smaller, 1, 16)),
                run(2000, consumer(100 + larger[0], 1, 16))));
        for (int i = 1; i < larger.length; i++) {
            runs = runs.with(run(2000, consumer(100 + larger[i], 1, 16)));
        }
        return runs;
    }

    @Test
    void discardsTheOutlier() throws RunException {
        for (RunSet runs : List.of(runs(0, MORE, 0, 0), runs(0, 0, MORE, 0), runs(0, 0, 0, MORE))) {
            assertThat(OutlierFilter.agreed(runs)).isFalse();
            RunSet agreed = OutlierFilter.of(runs).orElseThrow();
            assertThat(OutlierFilter.agreed(agreed)).isTrue();
            Cost cost = Cost.of(Scenario.of("raw", Expectation.EXACT), List.of(agreed), Owners.standard());
            assertThat(cost.exact()).isTrue();
            assertThat(cost.disturbances()).singleElement().satisfies(disturbance -> {
                assertThat(disturbance.deliveries()).isEqualTo(2000);
                assertThat(disturbance.more()).isEqualTo(new Counts(2000 * MORE, 0, 0));
                assertThat(disturbance.method().orElseThrow().method().name()).isEqualTo("handle");
            });
        }
    }

    @Test
    void replacesASmallerOutlierWithItsControl() throws RunException {
        RunSet alone = runs(MORE, 0, 0);
        assertThat(OutlierFilter.of(alone)).isEmpty();
        RunSet agreed =
                OutlierFilter.of(alone.with(run(1000, consumer(100, 1, 16)))).orElseThrow();
        assertThat(agreed.disturbed()).extracting(Run::n).containsExactly(1000L);
        assertThat(agreed.steady().total()).isEqualTo(runs(0, 0).steady().total());
    }

    @Test
    void needsThreeJvmsThatAgree() throws RunException {
        assertThat(OutlierFilter.of(runs(0, 0, MORE))).isEmpty();
        assertThat(OutlierFilter.of(runs(0, MORE, 0))).isEmpty();
        assertThat(OutlierFilter.of(runs(0, 0, MORE, 2 * MORE))).isEmpty();
    }

    @Test
    void needsTwoRunsOfEachSizeWithoutADeliveryPoint() throws RunException {
        List<Run> runs = Stream.of(1L, 1000L, 2000L)
                .map(n -> whole(n, consumer(100, 1, 16)))
                .toList();
        Run other = whole(2000, consumer(100 + MORE, 1, 16));
        RunSet first = RunSet.controlled(runs, List.of(runs.get(1), other));
        assertThat(OutlierFilter.of(first)).isEmpty();
        assertThat(OutlierFilter.of(first.with(runs.get(1)).with(runs.get(2)))).isPresent();
    }

    private static Run whole(long n, SampleProgram program) {
        try {
            return Run.whole(n, program.countsWithoutDeliveryPoint(n), ThreadFilter.standard());
        } catch (RunException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void reportsDependenceOnTheMessageCount() throws RunException {
        RunSet runs = runs(MORE, 0, 0).with(run(1000, consumer(100 + MORE, 1, 16)));
        assertThat(OutlierFilter.of(runs)).isEmpty();
        Cost cost = Cost.of(Scenario.of("raw", Expectation.EXACT), List.of(runs), Owners.standard());
        assertThat(((Exactness.Differing) cost.exactness()).methods())
                .extracting(MethodSpread::cause)
                .containsOnly(Cause.NUMBER_OF_MESSAGES);
    }
}
