package dev.postage.report.verdict;

import static dev.postage.report.sample.Estimated.copying;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.time.Work;
import dev.postage.report.sample.Estimated;
import dev.postage.report.sample.Samples;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The default gate follows the estimate of time, and limits that users wrote mean what they say. */
final class TimeVerdictTest {
    private static final MetricId TIME = MetricId.time();

    @ParameterizedTest
    @CsvSource({"100, 124, false", "100, 126, true", "4, 8.5, false", "4, 9.5, true", "100, 3000, true"})
    void onlyAClearGrowthFails(double before, double now, boolean broken) throws Exception {
        assertThat(broken(copying(now).after(copying(before)))).isEqualTo(broken ? List.of("time") : List.of());
    }

    @Test
    void aBreachNamesTheMethodAndListsNoQuantitiesAsItems() throws Exception {
        Verdict.Breach breach =
                (Verdict.Breach) copying(900).after(copying(100)).verdict();

        assertThat(breach.grown()).extracting(MethodGrowth::method).containsExactly(Estimated.HANDLER);
        assertThat(breach.items()).isEmpty();
    }

    @Test
    void moreInstructionsPassIfTheEstimateClearlyFell() throws Exception {
        Judged judged = copying(89).instructions(2_700).after(copying(100));

        assertThat(judged.verdict()).isInstanceOf(Verdict.Pass.class);
        assertThat(ExitCode.of(List.of(judged), true)).isEqualTo(ExitCode.WITHIN_LIMITS);
        assertThat(judged.movement()).isEqualTo(new Movement(List.of(TIME), List.of(Metric.INSTRUCTIONS)));
        assertThat(waived(judged)).containsExactly("instructions");
    }

    @Test
    void moreInstructionsFailIfTheFallIsSmallOrUncertain() throws Exception {
        assertThat(broken(copying(91).instructions(1_060).after(copying(100)))).containsExactly("instructions");
        assertThat(broken(copying(80).orLonger(15).instructions(1_060).after(copying(100))))
                .containsExactly("instructions");
    }

    @Test
    void workThatMovedIntoNativeCodeWithoutAPriceIsNoSaving() throws Exception {
        Estimated outside = copying(100).quantity(Work.UNPRICED, 1);

        assertThat(outside.after(copying(100_000)).verdict()).isInstanceOf(Verdict.Pass.class);
        assertThat(broken(outside.instructions(1_060).after(copying(100_000)))).containsExactly("instructions");
    }

    @Test
    void directBuffersTakeTime() throws Exception {
        Estimated direct = copying(100).and(Work.DIRECT_BUFFER_BYTE, 9_000).with("bytes.direct", 10_000);

        assertThat(broken(direct.after(copying(100).with("bytes.direct", 0))))
                .containsExactlyInAnyOrder("time", "bytes.direct");
    }

    @Test
    void aVirtualThreadTakesLessTimeThanAPlatformThread() throws Exception {
        Estimated platform = copying(100).quantity(Work.THREAD_START, 20);
        Estimated virtual = copying(100).quantity(Work.VIRTUAL_THREAD_START, 20);

        assertThat(virtual.after(platform).verdict()).isInstanceOf(Verdict.Improved.class);
    }

    @Test
    void nothingElseIsWaived() throws Exception {
        Estimated faster = copying(40).instructions(2_700);

        assertThat(broken(faster.after(copying(100), "instructions<=+5%"))).containsExactly("instructions");
        assertThat(broken(faster.after(copying(100), "instructions<=2000"))).containsExactly("instructions");
        assertThat(broken(faster.objects(2).after(copying(100)))).containsExactly("blocks");
        assertThat(waived(copying(40).instructions(1_040).after(copying(100)))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(doubles = {92, 108})
    void aSmallMoveIsNoChange(double now) throws Exception {
        Judged alone = copying(now).after(copying(100));
        assertThat(alone.verdict()).isInstanceOf(Verdict.Pass.class);
        assertThat(alone.movement()).isEqualTo(Movement.NONE);
        assertThat(alone.changes().orElseThrow().any()).isFalse();
        assertThat(ExitCode.of(List.of(alone), true)).isEqualTo(ExitCode.WITHIN_LIMITS);

        assertThat(copying(now).instructions(990).after(copying(100)).verdict())
                .isEqualTo(new Verdict.Improved(List.of(Metric.INSTRUCTIONS)));
        assertThat(copying(now)
                        .instructions(1_010)
                        .after(copying(100))
                        .movement()
                        .isMixed())
                .isFalse();
    }

    @Test
    void aClearMoveCountsLikeAnyOther() throws Exception {
        assertThat(copying(80).after(copying(100)).verdict()).isEqualTo(new Verdict.Improved(List.of(TIME)));
        assertThat(copying(120).instructions(900).after(copying(100)).verdict()).isInstanceOf(Verdict.Pass.class);
    }

    @Test
    void theDefaultIsNeverUndecidedAndAllowsForTheSpread() throws Exception {
        Estimated before = copying(100).orLonger(60);

        assertThat(copying(150).orLonger(400).after(before).verdict()).isInstanceOf(Verdict.Pass.class);
        assertThat(broken(copying(215).after(before))).isEmpty();
        assertThat(broken(copying(225).after(before))).containsExactly("time");
    }

    @Test
    void threadsMayParkMoreOftenOnAnotherMachineIfTheyVary() throws Exception {
        Estimated later = copying(1_000).and(Work.PARK, 3_000);

        assertThat(broken(later.after(copying(1_000).and(Work.PARK, 1_000).orLonger(10))))
                .isEmpty();
        assertThat(broken(later.after(copying(1_000).and(Work.PARK, 1_000)))).containsExactly("time");
    }

    @Test
    void anEntryWithoutTimeKeepsItsVerdicts() throws Exception {
        Cost plain = Samples.cost("raw", Samples.consumer(1, 1, 16));
        BaselineFile old = BaselineFile.of("main", List.of(plain));
        Estimated slow = copying(1e6).objects(102).instructions(42_346);

        assertThat(slow.against(old).checks())
                .noneMatch(check -> check.limit().measure().id().equals(TIME));
        assertThat(slow.against(old).skippedDefaults()).isEmpty();
        assertThat(broken(copying(1).instructions(50_000).against(old))).containsExactly("instructions");
        assertThat(slow.against(old, "time<=+10%").verdict()).isInstanceOf(Verdict.NotComparable.class);
    }

    @Test
    void aLimitOfTheUserIsStrict() throws Exception {
        assertThat(broken(copying(103).after(copying(100), "time<=+2%"))).containsExactly("time");
        assertThat(broken(copying(300).after(copying(100), "time<=+2%+0.25us"))).isEmpty();
        assertThat(broken(copying(2_010).after(copying(2_010), "time<=2us"))).containsExactly("time");
    }

    @ParameterizedTest
    @CsvSource({
        "500, 500",
        "500ns, 500",
        "2us, 2000",
        "2\u00b5s, 2000",
        "2 \u03bcs, 2000",
        "1.5ms, 1500000",
        "1s, 1000000000"
    })
    void valuesAndFloorsMayHaveAUnit(String value, BigDecimal nanoseconds) throws Exception {
        assertThat(Judging.limits("time<=" + value, "time<=+20%+" + value))
                .extracting(Limit::bound)
                .containsExactly(new Bound.AtMost(nanoseconds), new Bound.Growth(BigDecimal.valueOf(20), nanoseconds));
    }

    @ParameterizedTest
    @CsvSource({
        "cold.time<=5, leave out 'cold.'",
        "run.time<=+5%, leave out 'run.'",
        "time<=2min, a time such as 500ns",
        "time<=+5%+2m, a time such as 500ns",
        "objects<=2ns, a number such as 160",
        "waits.micros<=+5%+2ms, a number such as 160"
    })
    void aMistakenLimitSaysWhatToWrite(String limit, String advice) {
        assertThatThrownBy(() -> Judging.limits(limit)).hasMessageContaining(advice);
    }

    @Test
    void noFixedLimitOnTimeIsSuggested() throws Exception {
        assertThat(SuggestedLimits.of(copying(100).cost()))
                .extracting(SuggestedLimits.Start::metric)
                .doesNotContain(TIME);
    }

    private static List<String> broken(Judged judged) {
        return judged.checks().stream()
                .filter(check -> check.outcome() == LimitCheck.Outcome.BROKEN)
                .map(check -> check.limit().measure().label())
                .toList();
    }

    private static List<String> waived(Judged judged) {
        return judged.checks().stream()
                .filter(check -> check.waiver().isPresent())
                .map(check -> check.limit().measure().label())
                .toList();
    }
}
