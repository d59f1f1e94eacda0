package dev.postage.report.verdict.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.cost.suite.InlinedChanges;
import dev.postage.report.document.flame.Comparison;
import dev.postage.report.sample.SampleSuite;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.change.OwnGrowth;
import dev.postage.report.verdict.change.SuiteChanges;
import dev.postage.report.verdict.suite.SuiteJudge;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** At the base, two tests cost 100,000 instructions each, and so does each request to one endpoint. */
final class RequestNoiseTest {
    private static final String ENDPOINT = "/orders";

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "every request of a warm endpoint grew, 10, 10, 160000, true, true, false",
        "every request more than doubled, 10, 10, 210000, true, true, true",
        "every one of more requests grew, 10, 20, 160000, true, true, false",
        "the only request grew, 1, 1, 160000, true, false, false",
        "the only request more than doubled, 1, 1, 210000, true, true, true",
        "a few other requests cost more, 2, 3, 900000, false, false, false"
    })
    void growthNeedsMoreEvidenceTheLessTheCodeExplainsIt(
            String story, long before, long now, long each, boolean ifHeavier, boolean otherwise, boolean ifIndirect)
            throws IOException {
        Comparison comparison = compare(shop(before, 100_000), shop(now, each));

        assertThat(comparison.noise.confirms(comparison.endpoint, /* heavier= */ true))
                .as(story)
                .isEqualTo(ifHeavier);
        assertThat(comparison.noise.confirms(comparison.endpoint, /* heavier= */ false))
                .as(story)
                .isEqualTo(otherwise);
        assertThat(comparison.noise.confirmsIndirect(comparison.endpoint))
                .as(story)
                .isEqualTo(ifIndirect);
        assertThat(comparison.noise.hasSameRequests(comparison.endpoint))
                .as(story)
                .isEqualTo(before == now);
    }

    @ParameterizedTest
    @CsvSource({"50000, false", "50001, true"})
    void aFirstRequestMayHaveTakenOverWorkThatATestSaved(long testNow, boolean confirmed) throws IOException {
        Comparison comparison =
                compare(shop(1, 100_000), shop(1, 200_000).row("ShopTest.opens", 1, testNow, "Shop.open"));

        assertThat(comparison.noise.confirms(comparison.endpoint, /* heavier= */ true))
                .isEqualTo(confirmed);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "10, true"})
    void onlyAWarmEndpointCountsIfATestIsMissing(long requests, boolean confirmed) throws IOException {
        Comparison comparison =
                compare(shop(requests, 100_000).row("ShopTest.warmsUp", 1, 100, "Shop.open"), shop(requests, 200_000));

        assertThat(comparison.noise.confirms(comparison.endpoint, /* heavier= */ true))
                .isEqualTo(confirmed);
    }

    @Test
    void aNewTestThatWaitsMayHaveSentOtherRequests() throws IOException {
        Comparison comparison = compare(shop(10, 100_000), shop(10, 200_000).waitingTest("ShopTest.orders"));

        assertThat(comparison.noise.hasSameRequests(comparison.endpoint)).isFalse();
        assertThat(comparison.noise.confirms(comparison.endpoint, /* heavier= */ false))
                .isFalse();
        assertThat(comparison.noise.confirms(comparison.endpoint, /* heavier= */ true))
                .isTrue();
    }

    private static SampleSuite shop(long requests, long each) {
        return new SampleSuite()
                .source("Shop", "class Shop { void open() {} void sell() {} }")
                .row("ShopTest.opens", 1, 100_000, "Shop.open")
                .row("ShopTest.reopens", 1, 100_000, "Shop.open")
                .row(ENDPOINT, requests, each, "Shop.sell");
    }

    private Comparison compare(SampleSuite before, SampleSuite now) throws IOException {
        SavedSuite base = SuiteBaseline.of(before.read(folder));
        JudgedSuite suite = new SuiteJudge(Optional.of(base), List.of()).judge(now.read(folder));
        OwnGrowth endpoint = OwnGrowth.ofCompared(suite.tests()).stream()
                .filter(OwnGrowth::isRequest)
                .findFirst()
                .orElseThrow();
        assertThat(endpoint.grown()).isNotEmpty();
        return new Comparison(
                new RequestNoise(
                        new Evidence(new SuiteChanges(base, suite, Set.of(), InlinedChanges.NONE), suite), suite),
                endpoint);
    }

    private record Comparison(RequestNoise noise, OwnGrowth endpoint) {}
}
