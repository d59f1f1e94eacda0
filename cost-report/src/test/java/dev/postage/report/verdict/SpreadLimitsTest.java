package dev.postage.report.verdict;

import static dev.postage.report.sample.Samples.consumer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.SampleProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Limits on numbers that vary. A message costs 61 + 40 blocks besides those of the handler. */
final class SpreadLimitsTest {
    private static final int BLOCKS = 101;

    /** A cost whose JVMs saw the handler make so many blocks for a message. */
    private static Cost cost(long... blocksOfEach) throws RunException {
        List<SampleProgram> programs = new ArrayList<>();
        for (long blocks : blocksOfEach) {
            programs.add(consumer(100, blocks, 16 * blocks));
        }
        return cost(programs);
    }

    private static Cost cost(List<SampleProgram> programs) throws RunException {
        List<Run> runs = new ArrayList<>();
        for (long n : new long[] {1, 10, 20}) {
            runs.add(run(n, programs.get(0)));
        }
        RunSet set = RunSet.of(runs);
        for (SampleProgram program : programs.subList(1, programs.size())) {
            set = set.with(run(20, program));
        }
        return Cost.of(Scenario.of("raw", Expectation.OPEN), List.of(set), Owners.standard());
    }

    private static Run run(long n, SampleProgram program) throws RunException {
        return Run.withDeliveryPoint(n, program.counts(n), ThreadFilter.delivering());
    }

    private static Verdict verdict(Cost cost, String... limits) throws LimitException {
        return Judging.judge(List.of()).judge(cost, Judging.limits(limits)).verdict();
    }

    private static Verdict grown(Cost before, Cost now, String... limits) throws LimitException {
        return Judging.judge(List.of(), before)
                .judge(now, Judging.limits(limits))
                .verdict();
    }

    @Test
    void theHighestValueDecidesAPassAndTheLowestABreach() throws Exception {
        Cost cost = cost(2, 9, 5);
        assertThat(verdict(cost, "blocks<=" + (BLOCKS + 9))).isInstanceOf(Verdict.Pass.class);
        assertThat(verdict(cost, "blocks<=" + (BLOCKS + 1))).isInstanceOf(Verdict.Breach.class);
        assertThat(verdict(cost, "blocks<=" + (BLOCKS + 5))).isInstanceOf(Verdict.Undecided.class);
        assertThat(ExitCode.of(List.of(Judging.judge(List.of()).judge(cost, Judging.limits("blocks<=106"))), false))
                .isEqualTo(ExitCode.NOT_COMPARABLE);
    }

    @Test
    void toleratesGrowthWithinANarrowSpread() throws Exception {
        Cost before = cost(1000, 1001, 1000);
        assertThat(grown(before, cost(1002, 1001, 1002), "instructions<=+50%")).isInstanceOf(Verdict.Pass.class);
        assertThat(grown(before, cost(1003, 1004, 1003), "instructions<=+50%")).isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void aGrowthLimitInsideAWideSpreadIsUndecided() throws Exception {
        Cost before = cost(100, 150, 120);
        assertThat(grown(before, cost(110, 140, 120), "blocks<=+0%")).isInstanceOf(Verdict.Pass.class);
        assertThat(grown(before, cost(110, 190, 120), "blocks<=+0%")).isInstanceOf(Verdict.Undecided.class);
        assertThat(grown(before, cost(210, 190, 220), "blocks<=+0%")).isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void anUpgradePassesDefaultLimitsThatAreExceededByLessThanTheSpread() throws Exception {
        Cost before = cost(100, 105, 102);

        assertThat(upgraded(before, cost(103, 107, 104))).isInstanceOf(Verdict.Pass.class);
        assertThat(upgraded(before, cost(106, 108, 107))).isInstanceOf(Verdict.Pass.class);
        assertThat(upgraded(before, cost(111, 113, 112))).isInstanceOf(Verdict.Breach.class);
        assertThat(upgraded(before, cost(103, 190, 104))).isInstanceOf(Verdict.Undecided.class);
        assertThat(upgraded(before, cost(103, 107, 104), "blocks<=+0%")).isInstanceOf(Verdict.Undecided.class);
        assertThat(upgraded(cost(100, 100), cost(101, 101))).isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void aHandlerThatRacesOtherThreadsPassesWithinItsSpread() throws Exception {
        assertThat(grown(racing(100, 105, 102), racing(103, 107, 104))).isInstanceOf(Verdict.Pass.class);
        assertThat(grown(racing(100, 105, 102), racing(111, 113, 112))).isInstanceOf(Verdict.Breach.class);
        assertThat(grown(cost(100, 105, 102), cost(103, 107, 104))).isInstanceOf(Verdict.Undecided.class);
    }

    private static Cost racing(long... objectsOfEach) throws RunException {
        return cost(LongStream.of(objectsOfEach)
                .mapToObj(objects -> consumer(100, objects, 16 * objects)
                        .helper("writer", 5_000)
                        .fingerprint(Fingerprint.THREADS, Fingerprint.DELIVERING))
                .toList());
    }

    private static Verdict upgraded(Cost before, Cost now, String... limits) throws LimitException {
        return BlockedTimeCheck.judgeCounts(
                        Optional.of(BaselineFile.of("1.0", List.of(before)).strict()),
                        now,
                        Judging.limits(limits),
                        List.of())
                .verdict();
    }

    @Test
    void oneMoreObjectIsGrowth() throws Exception {
        Cost before = cost(1000, 1000);
        assertThat(grown(before, cost(1000, 1000), "instructions<=+50%")).isInstanceOf(Verdict.Pass.class);
        assertThat(grown(before, cost(1001, 1001), "instructions<=+50%")).isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void aFallWithinTheSpreadIsNotAnImprovement() throws Exception {
        Cost before = cost(1001, 1002, 1001);
        assertThat(grown(before, cost(1000, 1001, 1000), "instructions<=+50%")).isInstanceOf(Verdict.Pass.class);
        assertThat(grown(before, cost(990, 991, 990), "instructions<=+50%")).isInstanceOf(Verdict.Improved.class);
    }

    @Test
    void substantialDeferredWorkPreventsAPass() throws Exception {
        SampleProgram program = consumer(100, 1, 16).later(20_000);
        assertThat(verdict(cost(List.of(program, program)), "blocks<=1000"))
                .isInstanceOfSatisfying(
                        Verdict.NotComparable.class,
                        verdict -> assertThat(verdict.obstacles())
                                .singleElement()
                                .isInstanceOf(Verdict.Obstacle.LaterWork.class));
        SampleProgram little = consumer(100, 1, 16).later(2_000);
        assertThat(verdict(cost(List.of(little, little)), "blocks<=1000")).isInstanceOf(Verdict.Pass.class);
    }
}
