package dev.postage.report.cost;

import static dev.postage.report.sample.Samples.counts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.SampleProgram;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProportionalityTest {

    @Test
    void threeProportionalRunsAreExact() throws RunException {
        List<Run> runs = List.of(run(1, 0, 0), run(20, 0, 0), run(40, 0, 0));

        assertThat(OutlierFilter.agreed(RunSet.of(runs))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 0", "0, 1, 0", "0, 0, 1", "0, 1, 1"})
    void oneMoreInstructionInTheHandlerCallsForControlRuns(long first, long lower, long upper) throws RunException {
        List<Run> runs = List.of(run(1, first, 0), run(20, lower, 0), run(40, upper, 0));

        assertThat(Proportionality.holds(runs)).isFalse();
        assertThat(OutlierFilter.agreed(RunSet.of(runs))).isFalse();
    }

    @Test
    void aMethodOutsideTheSteadyCostOnlyHasToAgreeInTheLargerRuns() throws RunException {
        assertThat(Proportionality.holds(List.of(run(1, 0, 0), run(20, 0, 9), run(40, 0, 9))))
                .isTrue();
        assertThat(Proportionality.holds(List.of(run(1, 0, 0), run(20, 0, 9), run(40, 0, 10))))
                .isFalse();
    }

    @Test
    void twoRunsConfirmNothing() throws RunException {
        assertThat(Proportionality.holds(List.of(run(20, 0, 0), run(40, 0, 0)))).isFalse();
    }

    @Test
    void aBuiltInMetricThatVariesCallsForControlRuns() throws RunException {
        List<Run> runs = List.of(waiting(1, 2), waiting(20, 2), waiting(40, 3));

        assertThat(Proportionality.holds(runs)).isFalse();
    }

    private static Run run(long messages, long moreInHandler, long moreInParser) throws RunException {
        SampleProgram program = handler(moreInHandler)
                .method("java.lang.Integer", "parseInt", "()V", counts(30 + moreInParser, 0, 0), counts(0, 0, 0));
        return Run.whole(messages, program.countsWithoutDeliveryPoint(messages), ThreadFilter.standard());
    }

    private static Run waiting(long messages, long waits) throws RunException {
        SampleProgram program = handler(0).metric("waits", waits);
        return Run.whole(messages, program.countsWithoutDeliveryPoint(messages), ThreadFilter.standard());
    }

    private static SampleProgram handler(long more) {
        return new SampleProgram().method("shop.Till", "add", "()V", counts(50 + more, 2, 48), counts(17, 1, 32));
    }
}
