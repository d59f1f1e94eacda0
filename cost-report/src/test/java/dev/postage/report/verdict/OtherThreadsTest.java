package dev.postage.report.verdict;

import static dev.postage.report.cost.BackgroundCost.METRIC;
import static dev.postage.report.sample.Samples.counts;
import static dev.postage.report.verdict.Judging.judge;
import static dev.postage.report.verdict.Judging.limits;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Cost;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Verdicts on the work of threads that are not counted. */
final class OtherThreadsTest {
    @Test
    void hugeGrowthFailsAlthoughTheCountedThreadsSave() throws Exception {
        Judged judged = compare(program(4_000, "writer", 1_000), program(2_000, "writer", 4_000_000));

        assertThat(((Verdict.Breach) judged.verdict()).broken())
                .extracting(check -> check.limit().measure().id())
                .containsExactly(METRIC);
        assertThat(judged.cost().steady(METRIC)).isEqualTo(new Amount(4_000_000_000L, 1_000));
        assertThat(judged.cost().exact()).isTrue();
        assertThat(Culprits.mayExplain(judged)).isFalse();
    }

    @Test
    void aLimitAllowsIt() throws Exception {
        Judged judged = judge(List.of(), cost(program(4_000, "writer", 1_000)))
                .judge(cost(program(2_000, "writer", 4_000_000)), limits("background.instructions<=+0%+5000000"));

        assertThat(judged.verdict()).isEqualTo(new Verdict.Pass());
        assertThat(judged.movement().higher()).containsExactly(METRIC);
    }

    @Test
    void threadsMayBeNewGoneOrRenamed() throws Exception {
        SampleProgram writer = program(4_000, "writer", 50_000);

        assertThat(compare(program(4_000, "", 0), writer).verdict()).isInstanceOf(Verdict.Breach.class);
        assertThat(compare(writer, program(4_000, "", 0)).verdict()).isEqualTo(new Verdict.Pass());
        assertThat(compare(writer, program(4_000, "sender", 50_000)).movement()).isEqualTo(Movement.NONE);
    }

    @Test
    void workThatOnlyMovedIsNoImprovement() throws Exception {
        SampleProgram before = program(4_000, "writer", 50_000);

        assertThat(compare(before, program(3_000, "writer", 51_000)).verdict()).isEqualTo(new Verdict.Pass());
        assertThat(compare(before, program(3_000, "writer", 50_100)).verdict()).isInstanceOf(Verdict.Improved.class);
    }

    @Test
    void growthInOneJvmFailsNothing() throws Exception {
        assertThat(ofTwoJvms(1_000, 4_000_000)).isEqualTo(new Verdict.Pass());
    }

    @Test
    void aSpinningThreadFailsHoweverMuchItVaries() throws Exception {
        assertThat(ofTwoJvms(1_000_000, 9_000_000)).isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void aTimerMayTickFarMoreOftenPerMessage() throws Exception {
        Judged judged = judge(List.of(), cost(timer(1))).judge(cost(timer(30)), limits("waits.micros<=+9000%"));

        assertThat(judged.verdict()).isEqualTo(new Verdict.Pass());
        assertThat(judged.movement().higher()).doesNotContain(METRIC);
    }

    @Test
    void hugeGrowthOfAPeriodicTaskIsReportedButFailsNothing() throws Exception {
        SampleProgram program = new SampleProgram()
                .method("java.util.concurrent.FutureTask", "runAndReset", "()Z", counts(0, 0, 0), counts(100, 0, 0))
                .fingerprint(Fingerprint.THREADS, Fingerprint.DELIVERING);
        Cost before = cost(program.helper("timer", 1_000));
        Judged judged = judge(List.of(), before).judge(cost(program.helper("timer", 500_000)), List.of());

        assertThat(judged.verdict()).isEqualTo(new Verdict.Pass());
        assertThat(judged.movement().higher()).containsExactly(METRIC);
    }

    @Test
    void aBaselineWithoutTheMetricCannotTellWhetherWorkHasMoved() throws Exception {
        assertThat(againstOldBaseline("main")).isInstanceOf(Verdict.NotComparable.class);
        assertThat(againstOldBaseline(Fingerprint.DELIVERING)).isInstanceOf(Verdict.NotComparable.class);
    }

    private static Verdict againstOldBaseline(String threads) throws Exception {
        Recorded entry = Recorded.of(cost(program(4_000, "", 0).fingerprint(Fingerprint.THREADS, "")));
        Recorded old = entry.with(
                entry.fingerprint().with(Map.of(Fingerprint.THREADS, threads, Fingerprint.AGENT_VERSION, "0.0.1")));
        Cost now = cost(program(2_000, "writer", 4_000_000).fingerprint(Fingerprint.THREADS, threads));
        return new Judge(Optional.of(new BaselineFile("main", true, new TreeMap<>(Map.of("raw", old)))), List.of())
                .judge(now, List.of())
                .verdict();
    }

    private static Verdict ofTwoJvms(long smaller, long larger) throws Exception {
        Cost now = Judging.costOf(List.of(run(1, smaller), run(1_000, smaller), run(2_000, larger)));
        return judge(List.of(), cost(program(4_000, "writer", 1_000)))
                .judge(now, List.of())
                .verdict();
    }

    private static Run run(long deliveries, long elsewhere) throws Exception {
        return Run.withDeliveryPoint(
                deliveries, program(4_000, "writer", elsewhere).counts(deliveries), ThreadFilter.delivering());
    }

    private static SampleProgram timer(long ticks) {
        return program(4_000, "timer", 20_000 * ticks)
                .metric("waits.micros", 1_000 * ticks)
                .helperCountsMetrics();
    }

    private static Judged compare(SampleProgram before, SampleProgram now) throws Exception {
        return judge(List.of(), cost(before)).judge(cost(now), List.of());
    }

    private static Cost cost(SampleProgram program) throws Exception {
        return Judging.costOf(Samples.runs(program, ThreadFilter.delivering(), 1, 1_000, 2_000)
                .runs());
    }

    private static SampleProgram program(long counted, String other, long elsewhere) {
        return new SampleProgram()
                .thread("main")
                .method("com.acme.Writer", "run", "()V", counts(100, 0, 0), counts(counted, 0, 0))
                .helper(other, elsewhere)
                .fingerprint(Fingerprint.THREADS, Fingerprint.DELIVERING);
    }
}
