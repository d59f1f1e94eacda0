package dev.postage.report.verdict;

import static dev.postage.report.sample.SampleMessages.baseline;
import static dev.postage.report.sample.SampleMessages.broken;
import static dev.postage.report.sample.SampleMessages.judge;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Metric;
import dev.postage.report.sample.SampleMessages;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

final class MessageLimitsTest {
    @Test
    void aFewMessagesFailAlthoughTheMeanHolds() throws Exception {
        Judged judged = judge(baseline(_ -> 0), message -> message == 7 ? 9_000 : message == 300 ? 3_000 : 0);

        assertThat(broken(judged)).containsExactly("max.instructions");
        assertThat(MessageLimits.grown(judged))
                .contains(new GrownMessages(Metric.INSTRUCTIONS, List.of(7, 300), 7, 10_000, 19_000));
        assertThat(MessageLimits.blamed(judged)).containsExactly(7, 300);
    }

    @Test
    void aMessageMayGrowByFifteenPerCent() throws Exception {
        assertThat(broken(judge(baseline(_ -> 0), message -> message == 7 ? 1_500 : 0)))
                .isEmpty();
        assertThat(broken(judge(baseline(_ -> 0), message -> message == 7 ? 1_501 : 0)))
                .containsExactly("max.instructions");
    }

    @Test
    void aCheapMessageFailsEvenIfItStaysBelowTheWorst() throws Exception {
        BaselineFile before = baseline(message -> message == 1 ? 90_000 : 0);

        assertThat(broken(judge(before, message -> message == 1 ? 90_000 : message == 2 ? 9_000 : 0)))
                .containsExactly("max.instructions");
    }

    @Test
    void aFlushThatFallsOnOtherMessagesIsNoGrowth() throws Exception {
        BaselineFile before = baseline(message -> message % 128 == 120 ? 50_000 : 0);

        assertThat(broken(judge(before, message -> message % 128 == 3 ? 50_000 : 0)))
                .isEmpty();
    }

    @Test
    void smallSavingsOnlyExcuseGrowthThatTheyNearlyEqual() throws Exception {
        BaselineFile before = baseline(_ -> 0);

        assertThat(broken(judge(before, message -> message < 5 ? 35_000 : -100)))
                .containsExactly("max.instructions");
        assertThat(broken(judge(before, message -> message < 5 ? 20_000 : -100)))
                .isEmpty();
    }

    @Test
    void loadingAClassIsOneTimeWorkUnlessManyMessagesDoIt() throws Exception {
        Judge judge = new Judge(Optional.of(baseline(_ -> 0)), List.of());
        for (int messages : List.of(9, 10)) {
            Cost cost = SampleMessages.cost(
                    message -> message < messages ? 9_000 : 0, message -> message < messages ? 1 : 0);
            assertThat(broken(judge.judge(cost, List.of()))).hasSize(messages == 10 ? 1 : 0);
        }
    }

    @Test
    void growthThatBreaksTheMeanIsReportedOnce() throws Exception {
        assertThat(broken(judge(baseline(_ -> 0), message -> message % 10 == 0 ? 9_000 : 0)))
                .containsExactly("instructions");
    }

    @Test
    void aWideLimitOnTheMeanWidensThatOnMessages() throws Exception {
        BaselineFile before = baseline(_ -> 0);

        assertThat(broken(judge(before, message -> message == 7 ? 10_000 : 0, "instructions<=+20%")))
                .isEmpty();
        assertThat(broken(judge(before, message -> message == 7 ? 10_001 : 0, "instructions<=+20%")))
                .containsExactly("max.instructions");
    }

    @Test
    void aFixedLimitOnTheWorstMessageBlamesThoseAboveIt() throws Exception {
        IntToLongFunction added = message -> message == 7 ? 5_000 : 0;
        Judged judged = judge(baseline(added), added, "max.instructions<=14999", "instructions<=14999");

        assertThat(broken(judged)).containsExactly("max.instructions");
        assertThat(MessageLimits.blamed(judged)).containsExactly(7);
        assertThat(broken(judge(baseline(added), added, "max.instructions<=15000")))
                .isEmpty();
    }

    @Test
    void aKindHasAMeanOfItsOwn() throws Exception {
        IntToLongFunction added = message -> message % 100 == 0 ? 1_000 : 0;

        assertThat(broken(judge(baseline(_ -> 0), added, "instructions[refund]<=+9%", "instructions[order]<=10000")))
                .containsExactly("instructions[refund]");
    }

    @Test
    void aLimitOnAnUnknownKindGivesNoVerdict() throws Exception {
        Judged judged = judge(baseline(_ -> 0), _ -> 0, "instructions[refnud]<=5");

        assertThat(judged.verdict()).isInstanceOf(Verdict.NotComparable.class);
        assertThat(judged.verdict().toString()).contains("Use one of: order, refund.");
    }
}
