package dev.postage.report.cost;

import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.sample.Samples.counts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.Snapshot;
import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.text.ExactnessFormatter;
import dev.postage.report.result.Result;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.Origin;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** One JVM tells the cost as long as its parts agree, and none that others outvote has a part in it. */
final class OneJvmTest {
    private static final List<Long> DELIVERIES = List.of(1L, 10L, 20L);

    /** A run of 20 deliveries in which another thread is met once, behind the sixth. */
    private static Run run(long met) throws RunException {
        SampleProgram before = program(0);
        SampleProgram after = program(met);
        List<Snapshot> snapshots = new ArrayList<>(List.of(before.snapshot(new Mark(Mark.Kind.FIRST_BEGIN, 1), 0)));
        for (long delivery : List.of(1L, 5L, 9L, 10L, 15L, 19L)) {
            SampleProgram program = delivery > 6 ? after : before;
            snapshots.add(program.snapshot(new Mark(Mark.Kind.DELIVERY_END, delivery), delivery));
        }
        snapshots.add(after.snapshot(new Mark(Mark.Kind.LAST_END, 20), 20));
        snapshots.add(after.snapshot(new Mark(Mark.Kind.EXIT, 0), 20));
        return Run.withDeliveryPoint(20, after.raw(20, snapshots), ThreadFilter.standard());
    }

    private static SampleProgram program(long met) {
        return consumer(10, 1, 16).method("shop.Lock", "wait", "()V", counts(met, 0, 0), counts(0, 0, 0));
    }

    private static Cost cost(RunSet runs) {
        return Cost.of(Scenario.of("test", Expectation.OPEN), List.of(runs), Owners.standard());
    }

    @Test
    void partsThatAgreeAreExactOnlyOnceASecondJvmConfirmsThem() throws Exception {
        RunSet one = RunSet.within(run(0), DELIVERIES);
        assertThat(OutlierFilter.agreed(one)).isTrue();
        assertThat(cost(one).repeatable()).isTrue();
        assertThat(cost(one).exact()).isFalse();
        assertThat(cost(one.with(run(0))).exact()).isTrue();
        assertThat(label(cost(one))).isEqualTo("unconfirmed, one JVM");
        assertThat(label(cost(one.with(run(0))))).isEqualTo("exact");
    }

    private static String label(Cost cost) throws DocumentException {
        Report report = new Report(List.of(new Judge(Optional.empty(), List.of()).judge(cost, List.of())), false);
        return ExactnessFormatter.word(
                ReportDocument.read(ReportDocument.of(Result.of(report)).json())
                        .result()
                        .measured()
                        .get(0));
    }

    @Test
    void jvmsThatAgreeAreNotExactIfTheWindowChangesTheCost() throws Exception {
        Cost cost = cost(RunSet.within(run(5_000), DELIVERIES).with(run(5_000)));

        assertThat(cost.exact()).isFalse();
        assertThat(label(cost)).isEqualTo("varies, not linear");
        Windows windows = cost.windows().orElseThrow();
        assertThat(windows.middle().minus(windows.secondHalf())).isEqualTo(new Counts(5_000, 0, 0));
    }

    @Test
    void oneInstructionMoreInAWindowIsNotCalledNonLinear() throws Exception {
        assertThat(label(cost(RunSet.within(run(1), DELIVERIES).with(run(1))))).isEqualTo("varies, negligibly");
    }

    @Test
    void aCostIsComparedOverTheWindowOfItsBaseline() throws Exception {
        Cost agreed = cost(RunSet.within(run(5_000), DELIVERIES).with(run(5_000)));
        Cost differed =
                cost(RunSet.within(run(4_999), DELIVERIES).with(run(5_000)).with(run(5_001)));
        assertThat(differed.figures().steady().minus(agreed.figures().steady())).isEqualTo(new Counts(5_000, 0, 0));

        for (List<Cost> pair : List.of(List.of(agreed, differed), List.of(differed, agreed))) {
            Judge judge = new Judge(Optional.of(BaselineFile.of("main", List.of(pair.get(0)))), List.of());
            Judged judged = judge.judge(pair.get(1), List.of(Limit.parse("instructions<=+0%", new Origin.BuiltIn())));

            assertThat(judged.verdict()).isEqualTo(new Verdict.Pass());
            assertThat(judged.cost().figures().steady())
                    .isEqualTo(pair.get(0).figures().steady());
        }
    }

    @Test
    void anOutlierDoesNotAffectTheCost() throws RunException {
        RunSet disturbed = RunSet.within(run(5_000), DELIVERIES);
        assertThat(OutlierFilter.agreed(disturbed)).isFalse();
        RunSet voted = OutlierFilter.of(disturbed.with(run(0)).with(run(0))).orElseThrow();
        Cost cost = cost(voted);
        assertThat(cost.exact()).isTrue();
        assertThat(cost.figures().steady())
                .isEqualTo(cost(RunSet.within(run(0), DELIVERIES)).figures().steady());
        assertThat(cost.disturbances()).hasSize(1);
    }
}
