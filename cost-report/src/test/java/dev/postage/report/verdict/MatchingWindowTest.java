package dev.postage.report.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.baseline.RecordedBreakdown;
import dev.postage.report.baseline.RecordedScope;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.CostBreakdown;
import dev.postage.report.cost.CostDiagnosis;
import dev.postage.report.cost.Exactness;
import dev.postage.report.cost.Spread;
import dev.postage.report.cost.Stability;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunMetadata;
import dev.postage.report.runs.StoredMetadata;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.runs.TimeEstimate;
import dev.postage.report.sample.Samples;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MatchingWindowTest {
    @Test
    void usesTheMiddleHalfOnlyIfTheJvmsOfTheBaselineDiffered() throws RunException {
        Cost middle = middleHalf(2_000);
        Cost measured = both(secondHalf(1_000), middle);

        assertThat(MatchingWindow.of(measured, differing(2_000)).figures()).isEqualTo(middle.figures());
        assertThat(MatchingWindow.of(measured, agreeing(2_000))).isSameAs(measured);
    }

    @Test
    void keepsTheWindowIfTheScenarioWasDeclaredToVary() throws RunException {
        Cost measured = both(secondHalf(1_000), middleHalf(2_000));
        RunMetadata varying = Samples.runs(Samples.consumer(1, 1, 16).fingerprint(StoredMetadata.EXPECT, "varies"))
                .metadata();

        assertThat(MatchingWindow.of(measured, differing(2_000).with(varying))).isSameAs(measured);
    }

    @Test
    void keepsAWindowThatAlreadyMatchesTheBaseline() throws RunException {
        Cost measured = both(secondHalf(1_000), middleHalf(2_000));

        assertThat(MatchingWindow.of(measured, differing(1_000))).isSameAs(measured);
    }

    @Test
    void usesTheSecondHalfOnlyIfItIsCloserToABaselineWhoseJvmsAgreed() throws RunException {
        Cost second = secondHalf(2_000);
        Cost measured = both(middleHalf(1_000), second);

        assertThat(MatchingWindow.of(measured, agreeing(1_501)).figures()).isEqualTo(second.figures());
        assertThat(MatchingWindow.of(measured, agreeing(1_500))).isSameAs(measured);
        assertThat(MatchingWindow.of(measured, differing(2_000))).isSameAs(measured);
    }

    @Test
    void ignoresAWindowWithAnotherNumberOfMessages() throws RunException {
        Cost shorter = Samples.proved(
                "raw", Samples.runs(Samples.consumer(46_345, 1, 16), ThreadFilter.standard(), 1, 500, 1_000));
        Cost measured = both(middleHalf(1_000), shorter);
        Recorded baseline = agreeing(2_000);

        assertThat(shorter.figures().steady().instructions())
                .isEqualTo(baseline.figures().steady().instructions());
        assertThat(MatchingWindow.of(measured, baseline)).isSameAs(measured);
    }

    private static Recorded agreeing(long instructions) throws RunException {
        return Recorded.of(secondHalf(instructions));
    }

    private static Recorded differing(long instructions) throws RunException {
        Recorded plain = agreeing(instructions);
        Counts steady = plain.figures().steady();
        return new Recorded(
                plain.figures(),
                Spread.of(List.of(steady, steady.plus(new Counts(1, 0, 0)))),
                Optional.empty(),
                new RecordedBreakdown(plain.methods(), plain.types(), TimeEstimate.pricesId(), List.of()),
                new RecordedScope(plain.metadata(), plain.scope().coverage(), Set.of()),
                plain.defaultLimits());
    }

    private static Cost secondHalf(long instructions) throws RunException {
        return Samples.cost("raw", Samples.consumer(instructions, 1, 16));
    }

    private static Cost middleHalf(long instructions) throws RunException {
        Exactness.Comparison middle = new Exactness.Comparison(
                2, 2, OptionalLong.empty(), OptionalLong.empty(), List.of(), OptionalLong.of(1_000));
        return copy(secondHalf(instructions), new Exactness.Identical(middle), Optional.empty());
    }

    private static Cost both(Cost reported, Cost other) {
        return copy(reported, reported.exactness(), Optional.of(other));
    }

    private static Cost copy(Cost cost, Exactness exactness, Optional<Cost> otherWindow) {
        return new Cost(
                cost.scenario(),
                cost.figures(),
                new CostBreakdown(
                        cost.methods(),
                        cost.breakdown().types(),
                        cost.breakdown().owners(),
                        cost.breakdown().coldOwners()),
                new Stability(
                        exactness,
                        cost.stability().linearity(),
                        cost.stability().repeats(),
                        cost.spread(),
                        otherWindow),
                cost.runs(),
                new CostDiagnosis(
                        cost.diagnosis().uncountedCalls(),
                        cost.lines(),
                        cost.diagnosis().sizes(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
    }
}
