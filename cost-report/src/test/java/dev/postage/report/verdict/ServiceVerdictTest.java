package dev.postage.report.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Cost;
import dev.postage.report.runs.Counts;
import dev.postage.report.sample.Workload;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Judges the rows of a service: its endpoint, its background and its total. */
final class ServiceVerdictTest {
    private static final Counts USUAL = new Counts(10_000, 100, 4_000);

    @Test
    void missesAnEndpointOnlyIfItsServiceWasMeasured() throws Exception {
        List<Cost> rows = new Workload(USUAL).ofService();
        Judge judge = Judging.judge(List.of(), rows.toArray(Cost[]::new));
        List<ScenarioResult> results = rows.stream()
                .<ScenarioResult>map(row -> judge.judge(row, List.of()))
                .toList();

        assertThat(judge.vanishedEndpoints(results)).isEmpty();
        assertThat(judge.vanishedEndpoints(results.subList(1, 3)))
                .map(Failed::scenario)
                .containsExactly(results.get(0).scenario());
        assertThat(judge.vanishedEndpoints(List.of(new Failed(results.get(2).scenario(), "it did not start"))))
                .isEmpty();
    }

    @Test
    void failsOnceForAPatternThatMatchesNoRow() throws Exception {
        Judge judge = Judging.judge(List.of(
                ScopedLimit.parse("*/orders:objects<=1"),
                ScopedLimit.parse("*/odrers:objects<=1"),
                ScopedLimit.parse("*/odrers:bytes<=1")));

        assertThat(judge.unmatchedLimits(List.of("shop GET /orders")))
                .map(Failed::scenario)
                .containsExactly("--limit */odrers");
    }

    @Test
    void suggestsWhatTheDefaultLimitsOfAnEndpointAllow() throws Exception {
        Cost endpoint = new Workload(USUAL).ofService().get(0);

        assertThat(SuggestedLimits.of(endpoint))
                .map(limit -> limit.metric().label() + "<=" + limit.atMost().toPlainString())
                .containsExactlyInAnyOrder("instructions<=10500", "blocks<=102", "bytes<=4400");
    }
}
