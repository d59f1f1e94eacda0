package dev.postage.report.cost;

import static dev.postage.report.sample.Samples.consumer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.SampleProgram;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a scenario costs of which nobody says that it is exact. */
final class OpenCostTest {
    /** Runs of 1 and 1000 messages by the first program, and one of 2000 by each. */
    private static Cost cost(SampleProgram... programs) throws RunException {
        List<Run> runs = new ArrayList<>();
        for (long n : new long[] {1, 1000}) {
            runs.add(run(n, programs[0]));
        }
        runs.add(run(2000, programs[0]));
        RunSet set = RunSet.of(runs);
        for (int i = 1; i < programs.length; i++) {
            set = set.with(run(2000, programs[i]));
        }
        return Cost.of(Scenario.of("raw", Expectation.OPEN), List.of(set), Owners.standard());
    }

    private static Run run(long n, SampleProgram program) throws RunException {
        return Run.withDeliveryPoint(n, program.counts(n), ThreadFilter.delivering());
    }

    @Test
    void isExactIfWholeRunsAgree() throws RunException {
        Cost cost = cost(consumer(100, 1, 16), consumer(100, 1, 16));
        assertThat(cost.exact()).isTrue();
        assertThat(cost.exactness().comparison().middle()).isEmpty();
        assertThat(cost.spread().width(Metric.INSTRUCTIONS)).isZero();
    }

    @Test
    void excludesTheEndOfTheRunIfThatMakesTheCostExact() throws RunException {
        Cost cost = cost(consumer(100, 1, 16).tail(5), consumer(100, 1, 16).tail(999), consumer(100, 1, 16));
        assertThat(cost.exact()).isTrue();
        assertThat(cost.exactness().comparison().middle()).hasValue(1000);
        assertThat(cost.steady(Metric.INSTRUCTIONS)).isEqualTo(new Amount(1000L * (100 + 12_345 + 30_000), 1000));
    }

    @Test
    void reportsTheMedianOfVaryingJvms() throws RunException {
        Cost cost = cost(consumer(103, 1, 16), consumer(100, 1, 16), consumer(101, 1, 16));
        assertThat(cost.exact()).isFalse();
        assertThat(cost.steady(Metric.INSTRUCTIONS)).isEqualTo(new Amount(1000L * (101 + 12_345 + 30_000), 1000));
        assertThat(cost.spread().width(Metric.INSTRUCTIONS)).isEqualTo(3000);
        assertThat(cost.spread().width(Metric.BLOCKS)).isZero();
        assertThat(cost.spread().jvms()).isEqualTo(3);
    }

    /** A tenth more at the end is no end: other messages come there. */
    @Test
    void doesNotLeaveOutMessagesOfAnotherKind() throws RunException {
        SampleProgram late = consumer(100, 1, 16).tail(50_000_000);
        Cost cost = cost(consumer(100, 1, 16), late, consumer(100, 1, 16));
        assertThat(cost.exact()).isFalse();
        assertThat(cost.exactness().comparison().middle()).isEmpty();
        assertThat(cost.spread().width(Metric.INSTRUCTIONS)).isEqualTo(50_000_000);
    }

    @Test
    void aCostThatDependsOnTheMessageCountIsARangeOverBothRuns() throws RunException {
        SampleProgram many = consumer(100, 1, 16);
        SampleProgram few = consumer(300, 1, 16);
        RunSet runs = RunSet.of(List.of(run(1, few), run(1000, few), run(2000, many)))
                .with(run(1000, few))
                .with(run(2000, many));
        Cost cost = Cost.of(Scenario.of("raw", Expectation.OPEN), List.of(runs), Owners.standard());
        assertThat(cost.exact()).isFalse();
        assertThat(((Exactness.Differing) cost.exactness()).methods())
                .extracting(MethodSpread::cause)
                .containsOnly(Cause.NUMBER_OF_MESSAGES);
        assertThat(cost.spread().width(Metric.INSTRUCTIONS)).isEqualTo(200_000);
    }

    @Test
    void measuresWorkAfterTheLastMessage() throws RunException {
        Cost cost = cost(consumer(100, 1, 16).later(9_000), consumer(100, 1, 16).later(9_000));
        assertThat(cost.steady(Metric.INSTRUCTIONS)).isEqualTo(new Amount(1000L * (100 + 12_345 + 30_000), 1000));
        assertThat(cost.later()).isEqualTo(new Counts(9_000_000, 0, 0));
    }

    @Test
    void measuresWorkOnOtherThreads() throws RunException {
        Cost cost = cost(
                consumer(100, 1, 16).helper("worker-12", 5_000),
                consumer(100, 1, 16).helper("worker-3", 5_000));
        assertThat(cost.steady(Metric.INSTRUCTIONS)).isEqualTo(new Amount(1000L * (100 + 12_345 + 30_000), 1000));
        assertThat(cost.others()).containsOnlyKeys("worker-#");
        assertThat(cost.others().get("worker-#"))
                .satisfies(work -> assertThat(work.instructions()).isBetween(4_990_000L, 5_000_000L))
                .isNotEqualTo(Counts.ZERO);
    }
}
