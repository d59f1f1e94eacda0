package dev.postage.report.verdict;

import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.verdict.Judging.judge;
import static dev.postage.report.verdict.Judging.limits;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.DefaultLimit;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.baseline.RecordedBreakdown;
import dev.postage.report.baseline.RecordedScope;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Spread;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.TimeEstimate;
import dev.postage.report.sample.BuiltIns;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import dev.postage.report.verdict.Verdict.Obstacle.UnmeasuredMetric;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The default limits on built-in metrics catch real regressions, and never fail by chance. */
final class BuiltInVerdictTest {
    private static final String WRITES = "file.writes";
    private static final String SENT = "socket.bytes.written";
    private static final String SQL = "sql.statements";

    @ParameterizedTest
    @CsvSource({
        "file.writes, 0.01, 1, true",
        "file.writes, 0, 0.01, false",
        "file.operations, 0, 1, true",
        "file.syncs, 0, 1, true",
        "file.bytes.written, 80, 86, false",
        "socket.writes, 2, 3, true",
        "socket.connections, 0, 1, true",
        "socket.bytes.written, 98, 99, false",
        "socket.bytes.written, 98, 1000, true",
        "sql.statements, 30, 31, true",
        "sql.commits, 1, 2, true",
        "retained.objects, 0, 1, true",
        "retained.bytes, 0, 56, true",
        "retained.bytes, -200, 1, false",
        "retained.direct, 0, 1024, true",
        "handoffs, 0, 1, true",
        "threads.started, 0, 1, true",
        "waits, 1, 2, true",
        "socket.bytes.read, 0, 9000, false",
        "locks, 0, 90, false",
        "locks.shared, 12, 13, true",
        "locks.instructions, 10, 400, false",
        "locks.instructions, 1000, 2500, true",
        "exceptions, 0, 1, true",
        "exceptions, 8, 10, false",
        "native.calls, 0, 90, false",
        "bytes.copied, 0, 65536, false"
    })
    void growthBreaksADefaultLimitOnlyIfItMatters(String metric, double before, double now, boolean broken)
            throws Exception {
        assertThat(judged(BuiltIns.of(metric, before), BuiltIns.of(metric, now)).verdict())
                .isInstanceOf(broken ? Verdict.Breach.class : Verdict.Pass.class);
    }

    @Test
    void aLargerBufferFailsAndALongerIdDoesNot() throws Exception {
        Judge judge = judge(List.of(), Samples.cost("raw", consumer(1, 1, 272)));

        assertThat(broken(judge.judge(Samples.cost("raw", consumer(1, 1, 65_552)), List.of())))
                .containsExactly("bytes");
        assertThat(judge.judge(Samples.cost("raw", consumer(1, 1, 280)), List.of())
                        .verdict())
                .isEqualTo(new Verdict.Pass());
    }

    @Test
    void waitingForEachMessageFails() throws Exception {
        assertThat(broken(judged(new BuiltIns(), waiting(0.6, 1, 5_000)))).containsExactly("waits", "waits.micros");
        assertThat(broken(judged(waiting(1, 1, 1_000), waiting(1, 1, 50_000)))).containsExactly("waits.micros");
    }

    @Test
    void theTimeoutsOfIdleThreadsPassOnASlowerMachine() throws Exception {
        assertThat(judged(new BuiltIns(), waiting(0.001, 0.002, 10_000_000)).verdict())
                .isEqualTo(new Verdict.Pass());
        assertThat(judged(waiting(1, 1.2, 1_000), waiting(3, 3.6, 1_000)).verdict())
                .isEqualTo(new Verdict.Pass());
        assertThat(judged(waiting(3, 3.6, 1_000), waiting(1, 1.2, 1_000)).verdict())
                .isEqualTo(new Verdict.Pass());
    }

    @ParameterizedTest
    @CsvSource({"2900, 0, false", "9000, 0, true", "2900, 0.4, true"})
    void aChunkThatAnotherThreadAddsToItsPoolIsNoLeak(long allocated, double arrays, boolean broken) throws Exception {
        SampleProgram program = consumer(100, 1, allocated);
        Cost now = BuiltIns.of("retained.bytes", 8_400)
                .and("retained.bytes[byte[]]", 8_389)
                .and("retained.objects[byte[]]", arrays)
                .cost(program);

        assertThat(judge(List.of(), new BuiltIns().cost(program))
                        .judge(now, List.of())
                        .verdict())
                .isInstanceOf(broken ? Verdict.Breach.class : Verdict.Pass.class);
    }

    @Test
    void aRangeAcrossADefaultLimitPassesButLeavesTheUsersOwnUndecided() throws Exception {
        Judge judge = judge(List.of(), BuiltIns.of(WRITES, 1).cost());
        Cost varying = new BuiltIns().and(WRITES, 1.5, 3).cost();

        assertThat(judge.judge(varying, List.of()).verdict()).isEqualTo(new Verdict.Pass());
        assertThat(judge.judge(varying, limits(WRITES + "<=2")).verdict()).isInstanceOf(Verdict.Undecided.class);
    }

    @Test
    void anotherBuildOfTheJdkDoesNotExcuseMoreWrites() throws Exception {
        Cost before = Samples.cost("raw", consumer(1, 1, 16).metric(WRITES, 0));
        Cost now = Samples.cost(
                "raw", consumer(1, 1, 16).metric(WRITES, 1).fingerprint(Fingerprint.JAVA_VERSION, "17.0.16+8"));

        assertThat(broken(judge(List.of(), before).judge(now, List.of()))).containsExactly(WRITES);
    }

    @Test
    void fewerInstructionsAreNoImprovementIfAnythingGrew() throws Exception {
        Judged judged = judge(List.of(), BuiltIns.of("native.calls", 2).cost())
                .judge(BuiltIns.of("native.calls", 3).cost(500), List.of());

        assertThat(judged.verdict()).isEqualTo(new Verdict.Pass());
        assertThat(judged.movement())
                .isEqualTo(new Movement(List.of(Metric.INSTRUCTIONS), List.of(id("native.calls"))));
    }

    @Test
    void noiseNeitherMakesNorSpoilsAnImprovement() throws Exception {
        Judge judge = judge(
                List.of(), BuiltIns.of("retained.bytes", 1).and("locks", 10, 11).cost());

        assertThat(judge.judge(
                                BuiltIns.of("retained.bytes", 3)
                                        .and("locks", 11, 12)
                                        .cost(500),
                                List.of())
                        .verdict())
                .isEqualTo(new Verdict.Improved(List.of(Metric.INSTRUCTIONS)));
        assertThat(judge.judge(
                                BuiltIns.of("retained.bytes", 0)
                                        .and("locks", 5, 6)
                                        .cost(),
                                List.of())
                        .verdict())
                .isEqualTo(new Verdict.Pass());
    }

    @ParameterizedTest
    @CsvSource({
        "98, 83, 0, true",
        "98.3, 83.7, 0.2, true",
        "998, 997, 0.01, true",
        "98, 83, 4, false",
        "98.4, 95, 0, false",
        "2.6, 0, 0, false"
    })
    void aScenarioThatVariesShowsASmallChangeOnlyIfItIsCertain(double before, double now, double width, boolean moved)
            throws Exception {
        Recorded earlier = varying(new BuiltIns().and(SENT, before, before + width));
        Recorded later = varying(new BuiltIns().and(SENT, now, now + width));

        assertThat(earlier.movedTo(later, Measure.steady(id(SENT)))).isEqualTo(moved ? -1 : 0);
        assertThat(later.movedTo(earlier, Measure.steady(id(SENT)))).isEqualTo(moved ? 1 : 0);
    }

    @Test
    void fixingALeakIsAnImprovementThatNamesTheType() throws Exception {
        Judged judged = judged(BuiltIns.of("retained.bytes", 56).and("retained.bytes[a.Meter]", 56), new BuiltIns());

        assertThat(judged.verdict()).isEqualTo(new Verdict.Improved(List.of(id("retained.bytes"))));
        assertThat(judged.changedItems()).containsExactly(new ItemGrowth(id("retained.bytes"), "a.Meter", 56_000, 0));
    }

    @Test
    void aCacheThatNoLongerLevelsOffIsStillTheSameType() throws Exception {
        Judged judged = judged(
                BuiltIns.of("retained.objects", 1).and("retained.objects[a.Entry (levels off)]", 1),
                BuiltIns.of("retained.objects", 2).and("retained.objects[a.Entry]", 2));

        assertThat(judged.changedItems())
                .containsExactly(new ItemGrowth(id("retained.objects"), "a.Entry", 1_000, 2_000));
    }

    @Test
    void aBreachNamesTheStatementsThatGrewAndTheMetricsThatFell() throws Exception {
        Cost before = BuiltIns.of(SQL, 2)
                .and(SQL + "[select a]", 1)
                .and(SQL + "[select b]", 1)
                .cost();
        Cost now = BuiltIns.of(SQL, 11)
                .and(SQL + "[select a]", 1)
                .and(SQL + "[select c]", 10)
                .cost(500);
        Judged judged = judge(List.of(), before).judge(now, List.of());

        assertThat(((Verdict.Breach) judged.verdict()).items())
                .containsExactly(new ItemGrowth(id(SQL), "select c", 0, 10_000));
        assertThat(judged.movement().lower()).containsExactly(Metric.INSTRUCTIONS);
    }

    @Test
    void aBreachInTheJdkOrInNoMethodStillPointsAtTheProgramsOwnMethod() throws Exception {
        Judge judge = judge(List.of(), new BuiltIns().cost(own(10).metric(WRITES, 0)));

        for (Cost now : List.of(
                BuiltIns.of("retained.objects", 1).cost(own(12)), Samples.cost("raw", own(12).metric(WRITES, 1)))) {
            assertThat(judge.judge(now, List.of()).grownOwn())
                    .extracting(growth -> growth.method().name())
                    .containsExactly("handle");
        }
    }

    @Test
    void aDefaultLimitOnAMetricThatHasBecomeUncountableCannotBeChecked() throws Exception {
        Judge judge = judge(List.of(), Samples.cost("raw", consumer(100, 1, 16).metric(WRITES, 1)));
        Cost now = Samples.cost("raw", consumer(50, 1, 16).uncountedMetric(WRITES, "It maps files."));
        List<UnmeasuredMetric> named = List.of(new UnmeasuredMetric(WRITES, false, Optional.of("It maps files.")));

        assertThat(judge.judge(now, List.of()).verdict()).isEqualTo(new Verdict.NotComparable(List.copyOf(named)));
        assertThat(judge.judge(now, limits(WRITES + "<=1")).verdict())
                .isEqualTo(new Verdict.NotComparable(List.copyOf(named)));
    }

    @Test
    void aBaselineWithoutBuiltInMetricsIgnoresThem() throws Exception {
        Judged judged = judge(List.of(), Samples.cost("raw", consumer(1_000, 1, 16)))
                .judge(BuiltIns.of(WRITES, 9).cost(500), List.of());

        assertThat(judged.verdict()).isEqualTo(new Verdict.Improved(List.of(Metric.INSTRUCTIONS)));
        assertThat(judged.skippedDefaults()).isEmpty();
    }

    @Test
    void suggestsLimitsOnlyForMetricsThatMatterAndAreNotZero() throws Exception {
        Cost cost = BuiltIns.of(SQL, 3)
                .and("locks", 5)
                .and("retained.bytes", 0.4)
                .and("waits", 0.01)
                .and("waits.micros", 900)
                .cost();

        assertThat(SuggestedLimits.of(cost))
                .filteredOn(limit -> limit.metric().type().isBuiltIn())
                .containsExactly(new SuggestedLimits.Start(id(SQL), new BigDecimal("3.2"), false));
    }

    @Test
    void aSecondConnectionFromAPoolIsNoNewSharedLock() throws Exception {
        BuiltIns one = handingOver(1).and("locks.shared[Session.lock]", 1);
        BuiltIns two = handingOver(2).and("locks.shared[Session.lock]", 2);
        BuiltIns added = handingOver(2).and("locks.shared[Session.lock]", 1).and("locks.shared[Audit.class]", 1);

        assertThat(broken(judged(one, two))).isEmpty();
        assertThat(judged(two, one).movement().lower()).isEmpty();
        assertThat(broken(judged(one, added))).containsExactly("locks.shared");
    }

    @Test
    void stripingPassesAndOneGlobalLockIsNoImprovement() throws Exception {
        assertThat(broken(judged(locking(10, 1, 70), locking(10, 10, 70)))).isEmpty();
        assertThat(judged(locking(10, 10, 70), locking(10, 1, 70)).verdict()).isEqualTo(new Verdict.Pass());
    }

    @Test
    void aFurtherLockOrOneThatWasPrivateIsNoStriping() throws Exception {
        assertThat(broken(judged(locking(10, 1, 70), locking(11, 2, 70)))).containsExactly("locks.shared");
        assertThat(broken(judged(locking(10, 1, 70), locking(10, 2, 77)))).containsExactly("locks.shared");
    }

    @Test
    void workUnderARareLockBreaksNoDefaultLimit() throws Exception {
        assertThat(broken(judged(locking(0.02, 0, 0), locking(0.02, 0.02, 2_000))))
                .isEmpty();
        assertThat(broken(judged(locking(0.3, 0.3, 10), locking(0.3, 0.3, 2_000))))
                .containsExactly("locks.instructions");
    }

    @Test
    void suggestsNoFixedLimitOnPooledLocksOrPipelinedRoundTrips() throws Exception {
        assertThat(SuggestedLimits.of(
                        handingOver(1).and("socket.roundtrips", 0.1, 0.2).cost()))
                .extracting(start -> start.metric().label())
                .contains("handoffs")
                .doesNotContain("locks.shared", "socket.roundtrips");
    }

    private static BuiltIns locking(double taken, double shared, double instructions) {
        return BuiltIns.of("locks", taken)
                .and("locks.shared", shared)
                .and("locks.shared[Cache.lock]", shared)
                .and("locks.instructions", instructions)
                .and("locks.instructions[Cache.lock]", instructions);
    }

    private static BuiltIns handingOver(int sharedLocks) {
        return BuiltIns.of("handoffs", 1).and("locks.shared", sharedLocks, sharedLocks + 0.1);
    }

    private static Recorded varying(BuiltIns metrics) throws Exception {
        Recorded exact = Recorded.of(metrics.cost());
        Spread spread =
                new Spread(exact.spread().lowest(), exact.spread().highest().plus(new Counts(900, 0, 0)), 3);
        return new Recorded(
                exact.figures(),
                spread,
                Optional.empty(),
                new RecordedBreakdown(exact.methods(), exact.types(), TimeEstimate.pricesId(), List.of()),
                new RecordedScope(exact.metadata(), exact.scope().coverage(), Set.of()),
                DefaultLimit.current(MetricId.standard()));
    }

    private static SampleProgram own(long instructions) {
        return consumer(instructions, 1, 16).fingerprint(Fingerprint.PACKAGES, "dev.postage");
    }

    private static BuiltIns waiting(double fewest, double most, double microsEach) {
        return new BuiltIns().and("waits", fewest, most).and("waits.micros", fewest * microsEach, most * microsEach);
    }

    private static Judged judged(BuiltIns before, BuiltIns now) throws Exception {
        return judge(List.of(), before.cost()).judge(now.cost(), List.of());
    }

    private static List<String> broken(Judged judged) {
        return judged.verdict() instanceof Verdict.Breach breach
                ? breach.broken().stream()
                        .map(check -> check.limit().measure().label())
                        .toList()
                : List.of();
    }

    private static MetricId id(String label) {
        return MetricId.parse(label).orElseThrow();
    }
}
