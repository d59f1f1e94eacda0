package dev.postage.report.verdict.overall;

import static dev.postage.report.sample.Samples.counts;
import static dev.postage.report.verdict.overall.InclusiveGrowthTest.line;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.SteadyLines;
import dev.postage.report.cost.lines.MeasuredLine;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.runs.StoredMetadata;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Judging;
import dev.postage.report.verdict.LargeGrowth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer in a service's background has wide limits, so any growth of its own code gets a notice. */
final class ConsumerWithoutRowTest {
    private static final String SHOP = "shop.Shop";
    private static final long IN_LIBRARY = 50_000;

    @Test
    void moreOwnInstructionsGetANotice() throws Exception {
        assertThat(noticed(judge(consumer(SHOP, 100, IN_LIBRARY), consumer(SHOP, 110, IN_LIBRARY))))
                .containsExactly("OWN_CODE in shop.Shop");
    }

    @Test
    void aBackgroundWithoutAConsumerMayVary() throws Exception {
        Cost before = Samples.cost("shop", background(SHOP, 100, IN_LIBRARY));

        assertThat(noticed(judge(before, Samples.cost("shop", background(SHOP, 110, IN_LIBRARY)))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"org.broker.Client", "shop.shaded.Client", "shop.Shop$$SpringCGLIB$$0"})
    void theCodeOfLibrariesMayVary(String className) throws Exception {
        assertThat(noticed(judge(consumer(className, 100, IN_LIBRARY), consumer(className, 110, IN_LIBRARY))))
                .isEmpty();
    }

    @Test
    void aFailureNeedsNoNoticeBesideIt() throws Exception {
        Judged judged = judge(consumer(SHOP, 100, IN_LIBRARY), consumer(SHOP, 900_000, IN_LIBRARY));

        assertThat(judged.grown()).isNotEmpty();
        assertThat(noticed(judged)).isEmpty();
    }

    @Test
    void withoutLinesACheaperRowIsTakenForAGain() throws Exception {
        assertThat(noticed(judge(consumer(SHOP, 100, IN_LIBRARY), consumer(SHOP, 110, 1_000))))
                .isEmpty();
    }

    @Test
    void linesShowGrowthThatACheaperRowHides() throws Exception {
        Cost before = withLine(consumer(SHOP, 100, IN_LIBRARY), line("ship", "sends", 100_000, 0));
        Cost now = withLine(consumer(SHOP, 110, 1_000), line("ship", "checks", 110_000, 0));

        assertThat(noticed(judge(before, now))).containsExactly("OWN_CODE in shop.Shop");
    }

    @Test
    void linesShowAGainThatTheRowHides() throws Exception {
        Cost before = withLine(consumer(SHOP, 100, IN_LIBRARY), line("ship", "matches", 100_000, 900_000));
        Cost now = withLine(consumer(SHOP, 110, IN_LIBRARY), line("ship", "loops", 110_000, 0));

        assertThat(noticed(judge(before, now))).isEmpty();
    }

    @Test
    void linesOnOnlyOneSideShowNothing() throws Exception {
        MeasuredLine line = line("ship", "sends", 100_000, 0);
        Cost before = consumer(SHOP, 100, IN_LIBRARY);

        assertThat(noticed(judge(withLine(before, line), consumer(SHOP, 110, IN_LIBRARY))))
                .containsExactly("OWN_CODE in shop.Shop");
        assertThat(noticed(judge(before, withLine(consumer(SHOP, 110, 1_000), line))))
                .isEmpty();
    }

    @Test
    void linesAreMeasuredOnlyIfTheyCanDecide() throws Exception {
        Cost plain = consumer(SHOP, 100, IN_LIBRARY);
        Cost byLine = withLine(plain, line("ship", "sends", 100_000, 0));
        Cost grown = consumer(SHOP, 110, IN_LIBRARY);

        assertThat(ScenarioNotices.needsLines(judge(byLine, grown))).isTrue();
        assertThat(ScenarioNotices.needsLines(judge(byLine, plain))).isFalse();
        assertThat(ScenarioNotices.needsLines(judge(plain, grown))).isFalse();
    }

    private static Cost consumer(String className, long own, long inLibrary) throws RunException {
        return Samples.cost(
                "shop", background(className, own, inLibrary).fingerprint(StoredMetadata.CONSUMERS, "Shop#ship"));
    }

    private static SampleProgram background(String className, long own, long inLibrary) {
        return ScenarioNoticesTest.inRow(ServiceRow.BACKGROUND, new SampleProgram())
                .fingerprint(Fingerprint.PACKAGES, "shop")
                .method(className, "ship", "()V", counts(0, 0, 0), counts(own, 0, 0))
                .method("java.util.regex.Pattern", "match", "()V", counts(0, 0, 0), counts(inLibrary, 0, 0));
    }

    private static Cost withLine(Cost cost, MeasuredLine line) {
        return cost.withLines(new LineCosts(
                new SteadyLines(List.of(line), Map.of(), Counts.ZERO, Map.of(), List.of()),
                List.of(),
                Optional.empty()));
    }

    private static Judged judge(Cost before, Cost now) {
        return Judging.judge(List.of(), before).judge(now, List.of());
    }

    private static List<String> noticed(Judged judged) {
        assertThat(judged.comparable()).as("%s", judged.verdict()).isPresent();
        return ScenarioNotices.notices(judged).stream()
                .map(notice -> notice.part() + " in "
                        + notice.site().map(LargeGrowth.Site::className).orElseThrow())
                .toList();
    }
}
