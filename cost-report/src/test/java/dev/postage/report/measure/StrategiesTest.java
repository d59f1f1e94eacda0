package dev.postage.report.measure;

import static dev.postage.report.cost.Expectation.EXACT;
import static dev.postage.report.cost.Expectation.OPEN;
import static dev.postage.report.cost.Expectation.VARIES;
import static dev.postage.report.measure.runner.ScenarioRunner.Start.FRESH;
import static dev.postage.report.measure.runner.ScenarioRunner.Start.REUSE;
import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.sample.Samples.counts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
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
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

/** Drives each strategy with the counts of a sample program, without starting a JVM. */
final class StrategiesTest {
    private static final List<Long> USUAL = List.of(1L, 1_000L, 2_000L);

    /** Its segments cannot be compared, because four does not divide N. */
    private static final List<Long> SHORT = List.of(1L, 10L, 20L);

    private final List<RunStrategy.Next> asked = new ArrayList<>();
    private final List<List<RunStrategy.Next>> announced = new ArrayList<>();
    private List<RunSet> measurements = List.of();
    private boolean hasDeliveryPoint = true;
    private List<Limit> limits = List.of();

    @Test
    void skipsTheControlRunIfTheSegmentsAgree() throws RunException {
        assertThat(runs(new RunSeries(USUAL, false, 1), EXACT, jvm -> 100)).containsExactly(1L, 1_000L, 2_000L);
        assertThat(new Strategies(new RunSeries(USUAL, false, 1), EXACT, true)
                        .withoutRetries()
                        .expectedRuns())
                .isEqualTo(4);
    }

    @Test
    void otherwiseRepeatsTheLargestRunUnlessTheNumbersMayVary() throws RunException {
        assertThat(runs(new RunSeries(SHORT, false, 1), EXACT, jvm -> 100)).containsExactly(1L, 10L, 20L, 20L);
        assertThat(runs(new RunSeries(SHORT, false, 1), VARIES, jvm -> 100 + jvm))
                .containsExactly(1L, 10L, 20L);
    }

    @Test
    void repeatsBothRunsIfTheLargerCannotConfirmTheSmaller() throws RunException {
        assertThat(runs(new RunSeries(List.of(1L, 10L, 25L), false, 1), EXACT, jvm -> 100))
                .containsExactly(1L, 10L, 25L, 10L, 25L);
        assertThat(runs(new RunSeries(List.of(1L, 2L), false, 1), EXACT, jvm -> 100))
                .containsExactly(1L, 2L, 1L, 2L);
        hasDeliveryPoint = false;
        assertThat(runs(new RunSeries(USUAL, false, 1), EXACT, disturbed(0)))
                .containsExactly(1L, 1_000L, 2_000L, 1_000L, 2_000L);
    }

    @Test
    void needsNoControlsWithoutADeliveryPointIfTheCountsAreProportional() throws RunException {
        hasDeliveryPoint = false;
        assertThat(runs(new RunSeries(List.of(1L, 20L, 40L), false, 1), EXACT, jvm -> 100))
                .containsExactly(1L, 20L, 40L);
    }

    @Test
    void announcesOnlyRunsThatItThenAsksFor() throws RunException {
        runs(new RunSeries(USUAL, false, 1), EXACT, jvm -> 100);
        assertAnnounced(2, 1, 0);
        runs(new RunSeries(SHORT, false, 2), EXACT, jvm -> 100);
        assertAnnounced(2, 1, 0, 2, 1, 0);
        hasDeliveryPoint = false;
        runs(new RunSeries(USUAL, false, 1), EXACT, jvm -> 100);
        assertAnnounced(2, 1, 0);
        runs(new RunSeries(USUAL, false, 1), EXACT, disturbed(0));
        assertAnnounced(2, 1, 0, 1, 0);
    }

    private void assertAnnounced(int... beforeEachRun) {
        assertThat(announced).hasSize(beforeEachRun.length);
        for (int i = 0; i < beforeEachRun.length; i++) {
            assertThat(announced.get(i)).isEqualTo(asked.subList(i + 1, i + 1 + beforeEachRun[i]));
        }
    }

    @Test
    void severalMeasurementsNeedNoControlsAndNoRetries() throws RunException {
        assertThat(runs(new RunSeries(SHORT, false, 2), EXACT, jvm -> 100 + jvm))
                .containsExactly(1L, 10L, 20L, 1L, 10L, 20L);
        assertThat(measurements).hasSize(2);
    }

    @Test
    void aBaselineOfVaryingNumbersTakesThreeMeasurements() throws RunException {
        assertThat(runs(new RunSeries(SHORT, false, 1).withConfirmation(), VARIES, jvm -> 100 + jvm))
                .hasSize(9);
        assertThat(measurements).hasSize(3);
    }

    @Test
    void oneJvmIsEnoughUnlessABaselineIsRecorded() throws RunException {
        RunSeries series = RunSeries.inOneJvm(1_000);
        assertThat(runs(series, OPEN, jvm -> 100)).containsExactly(2_000L);
        assertThat(runs(series.withConfirmation(), OPEN, jvm -> 100)).containsExactly(2_000L, 2_000L);
        assertThat(asked).extracting(RunStrategy.Next::start).containsOnly(FRESH);
    }

    @Test
    void aProofExtendsTheSeriesByItsLastStep() throws RunException {
        assertThat(runs(new RunSeries(SHORT, true, 2), EXACT, jvm -> 100))
                .containsExactly(1L, 10L, 20L, 30L, 1L, 10L, 20L, 30L);
        assertThat(runs(new RunSeries(List.of(5L, 7L), true, 2), EXACT, jvm -> 100))
                .containsExactly(5L, 7L, 9L, 5L, 7L, 9L);
        assertThat(new Strategies(new RunSeries(SHORT, true, 3), EXACT, true)
                        .withoutRetries()
                        .expectedRuns())
                .isEqualTo(12);
    }

    @Test
    void runsThatAreSubtractedStartAlike() throws RunException {
        runs(new RunSeries(SHORT, true, 2), EXACT, jvm -> 100);
        assertThat(asked)
                .extracting(RunStrategy.Next::start)
                .containsExactly(FRESH, REUSE, REUSE, REUSE, FRESH, REUSE, REUSE, REUSE);
        runs(new RunSeries(List.of(10L, 20L), true, 2), EXACT, jvm -> 100);
        assertThat(asked).extracting(RunStrategy.Next::start).containsOnly(FRESH);
    }

    @Test
    void aProofReplacesOneDisturbedRun() throws RunException {
        assertThat(runs(new RunSeries(SHORT, true, 2), EXACT, disturbed(2)))
                .hasSize(9)
                .endsWith(30L, 20L);
        assertThat(measurements).extracting(set -> set.disturbed().size()).containsExactly(1, 0);
    }

    @Test
    void retriesTheLargestRunToExposeAnOutlier() throws RunException {
        assertThat(runs(new RunSeries(SHORT, false, 1), EXACT, disturbed(2))).containsExactly(1L, 10L, 20L, 20L, 20L);
        assertThat(measurements.get(0).disturbed()).extracting(Run::n).containsExactly(20L);
    }

    @Test
    void retriesTheSmallerRunIfOnlyThatOneDiffers() throws RunException {
        assertThat(runs(new RunSeries(SHORT, false, 1), EXACT, disturbed(1))).containsExactly(1L, 10L, 20L, 20L, 10L);
        assertThat(measurements.get(0).disturbed()).extracting(Run::n).containsExactly(10L);
    }

    @Test
    void retriesBothRunsWithoutADeliveryPoint() throws RunException {
        hasDeliveryPoint = false;
        assertThat(runs(new RunSeries(SHORT, false, 1), EXACT, disturbed(1)))
                .containsExactly(1L, 10L, 20L, 10L, 20L, 10L, 20L);
        assertThat(measurements.get(0).disturbed()).hasSize(1);
    }

    @Test
    void stopsAtThreeJvmsThatDisagree() throws RunException {
        assertThat(runs(new RunSeries(SHORT, false, 1), EXACT, jvm -> 100 + jvm))
                .containsExactly(1L, 10L, 20L, 20L, 20L);
        assertThat(runs(new RunSeries(SHORT, false, 1), OPEN, jvm -> 100 + jvm))
                .containsExactly(1L, 10L, 20L, 20L, 20L);
    }

    @Test
    void goesOnToSixJvmsWhileAVaryingNumberSeemsToBreakALimit() throws RunException, LimitException {
        limits = List.of(Limit.parse("instructions<=50", new Origin.ConfigurationLine("postage.yaml", 1)));
        assertThat(runs(new RunSeries(SHORT, false, 1), OPEN, jvm -> 100 + jvm))
                .containsExactly(1L, 10L, 20L, 20L, 20L, 20L, 20L, 20L);
    }

    @Test
    void stopsAtThreeJvmsThatBreakALimitAndOnlyDifferInTheirFirstMessage() throws RunException, LimitException {
        limits = List.of(Limit.parse("instructions<=50", new Origin.ConfigurationLine("postage.yaml", 1)));
        RunStrategy strategy = strategy(RunSeries.inOneJvm(1_000), OPEN);
        List<Run> made = new ArrayList<>();
        while (strategy.next(made) instanceof RunStrategy.Next) {
            made.add(notLinear(made.size()));
        }
        assertThat(made).hasSize(3);
    }

    @Test
    void aServerGetsMoreJvmsOnlyForABaselineOrNearALimit() throws RunException, LimitException {
        RunSeries series = RunSeries.inOneJvm(1_000);

        assertThat(jvmsOfServer(series, "instructions<=200")).isEqualTo(1);
        assertThat(jvmsOfServer(series, "instructions<=50")).isEqualTo(2);
        assertThat(jvmsOfServer(series, "instructions<=99")).isEqualTo(3);
        assertThat(jvmsOfServer(series.withConfirmation(), "instructions<=200")).isEqualTo(3);
    }

    private int jvmsOfServer(RunSeries series, String limit) throws RunException, LimitException {
        limits = List.of(Limit.parse(limit, new Origin.CommandLine(limit)));
        RunStrategy strategy = strategy(series, OPEN);
        List<Run> made = new ArrayList<>();
        while (strategy.next(made) instanceof RunStrategy.Next) {
            made.add(notLinear(made.size()).withFingerprint(Map.of(Fingerprint.THREADS, "request: *")));
        }
        return made.size();
    }

    /** A run of 2,000 messages whose last quarter costs more than the others. */
    private static Run notLinear(long moreInFirstMessage) throws RunException {
        SampleProgram program = handler(moreInFirstMessage);
        List<Snapshot> snapshots = new ArrayList<>(List.of(handler(0).snapshot(new Mark(Mark.Kind.FIRST_BEGIN, 1), 0)));
        for (long delivery : List.of(1L, 500L, 999L, 1_000L, 1_500L, 1_999L)) {
            snapshots.add(program.snapshot(new Mark(Mark.Kind.DELIVERY_END, delivery), delivery));
        }
        SampleProgram later = handler(moreInFirstMessage + 5_000);
        snapshots.add(later.snapshot(new Mark(Mark.Kind.LAST_END, 2_000), 2_000));
        snapshots.add(later.snapshot(new Mark(Mark.Kind.EXIT, 0), 2_000));
        return Run.withDeliveryPoint(2_000, program.raw(2_000, snapshots), ThreadFilter.standard());
    }

    private static SampleProgram handler(long once) {
        return new SampleProgram().method("shop.Till", "add", "()V", counts(10 + once, 0, 0), counts(100, 1, 16));
    }

    private RunStrategy strategy(RunSeries series, Expectation expectation) {
        return new Strategies(series, expectation, hasDeliveryPoint)
                .withRetries(set -> new Judge(Optional.empty(), List.of())
                        .judge(Cost.of(Scenario.of("sample", expectation), List.of(set), Owners.standard()), limits));
    }

    /** @param which of the JVMs, counted from 0 */
    private static IntUnaryOperator disturbed(int which) {
        return jvm -> jvm == which ? 101 : 100;
    }

    /**
     * The sizes of the runs that the series asks for.
     *
     * @param instructions what a message costs in each JVM
     */
    private List<Long> runs(RunSeries series, Expectation expectation, IntUnaryOperator instructions)
            throws RunException {
        RunStrategy strategy = strategy(series, expectation);
        List<Run> made = new ArrayList<>();
        asked.clear();
        announced.clear();
        while (strategy.next(made) instanceof RunStrategy.Next next) {
            announced.add(strategy.following(made));
            long n = next.deliveries();
            SampleProgram program = consumer(instructions.applyAsInt(made.size()), 1, 16);
            RawCounts counts = series.oneJvm() ? withQuarterMarks(program, n) : program.counts(n);
            made.add(
                    hasDeliveryPoint
                            ? Run.withDeliveryPoint(n, counts, ThreadFilter.standard())
                            : Run.whole(n, counts, ThreadFilter.standard()));
            asked.add(next);
        }
        measurements = ((RunStrategy.Done) strategy.next(made)).measurements();
        return made.stream().map(Run::n).toList();
    }

    private static RawCounts withQuarterMarks(SampleProgram program, long n) {
        List<Snapshot> snapshots = new ArrayList<>(List.of(program.snapshot(new Mark(Mark.Kind.FIRST_BEGIN, 1), 0)));
        for (long delivery : List.of(1L, n / 4, n / 2, n / 4 * 3)) {
            snapshots.add(program.snapshot(new Mark(Mark.Kind.DELIVERY_END, delivery), delivery));
        }
        snapshots.add(program.snapshot(new Mark(Mark.Kind.LAST_END, n), n));
        snapshots.add(program.snapshot(new Mark(Mark.Kind.EXIT, 0), n));
        return program.raw(n, snapshots);
    }
}
