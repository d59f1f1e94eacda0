package dev.postage.report.cost;

import static dev.postage.report.sample.Samples.counts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.Snapshot;
import dev.postage.report.runs.LoopIterations;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.Tally;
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
    void theLapsOfTheLargestRunStandInForARunThatHadNotWarmedUp() throws RunException {
        assertThat(Proportionality.holds(List.of(run(1, -9, 0), run(20, 0, 0), run(40, 0, 0))))
                .isFalse();
        assertThat(Proportionality.holds(List.of(run(1, -9, 0), run(20, 0, 0), withIterations(10, 0, 0))))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "the smaller run was disturbed, 1, 10, 0, 0",
        "the larger one was during the laps, 0, 10, 1, 1",
        "the larger one was elsewhere, 0, 10, 0, 1",
        "a message takes two laps, 0, 5, 0, 0"
    })
    void lapsThatDoNotMatchCallForControlRuns(String why, long inLower, long messages, long inIterations, long inUpper)
            throws RunException {
        List<Run> runs = List.of(run(1, -9, 0), run(20, inLower, 0), withIterations(messages, inIterations, inUpper));

        assertThat(Proportionality.holds(runs)).as(why).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"10, 0, true", "10, 1, false", "5, 0, false"})
    void lapsStandForMessagesOnlyIfEveryMethodCostsTheSame(long messages, long inIterations, boolean match)
            throws RunException {
        LoopIterations iterations = withIterations(messages, inIterations, inIterations)
                .activity()
                .iterations()
                .orElseThrow();
        Tally steady = run(40, 0, 0).whole().minus(run(20, 0, 0).whole());

        assertThat(iterations.match(steady, 20)).isEqualTo(match);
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
        SampleProgram program = program(moreInHandler, moreInParser);
        return Run.whole(messages, program.countsWithoutDeliveryPoint(messages), ThreadFilter.standard());
    }

    private static SampleProgram program(long moreInHandler, long moreInParser) {
        return handler(moreInHandler)
                .method("java.lang.Integer", "parseInt", "()V", counts(30 + moreInParser, 0, 0), counts(0, 0, 0));
    }

    /** A run of 40 messages, with marks around ten laps in which it handles so many of them. */
    private static Run withIterations(long messages, long moreInIterations, long moreAtExit) throws RunException {
        List<Snapshot> snapshots = List.of(
                program(0, 0).snapshot(new Mark(Mark.Kind.FIRST_BEGIN, 21), 20),
                program(moreInIterations, 0).snapshot(new Mark(Mark.Kind.LAST_END, 30), 20 + messages),
                program(moreAtExit, 0).snapshot(new Mark(Mark.Kind.EXIT, 0), 40));
        return Run.whole(40, program(0, 0).raw(0, snapshots), ThreadFilter.standard());
    }

    private static Run waiting(long messages, long waits) throws RunException {
        SampleProgram program = handler(0).metric("waits", waits);
        return Run.whole(messages, program.countsWithoutDeliveryPoint(messages), ThreadFilter.standard());
    }

    private static SampleProgram handler(long more) {
        return new SampleProgram().method("shop.Till", "add", "()V", counts(50 + more, 2, 48), counts(17, 1, 32));
    }
}
