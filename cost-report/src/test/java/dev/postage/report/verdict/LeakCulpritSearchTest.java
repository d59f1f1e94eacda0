package dev.postage.report.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.cost.Cost;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.StoredMetadata;
import dev.postage.report.sample.SampleLines;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Retained memory is not counted at any line, so a leak leaves the search without a metric to rank by. */
final class LeakCulpritSearchTest {
    @Test
    void blamesTheLinesOfAScenarioThatDoMoreWork() throws Exception {
        assertThat(culprits(/* ofService= */ false)).containsExactlyInAnyOrder(41, 42);
    }

    @Test
    void blamesOnlyNewCallsInAService() throws Exception {
        assertThat(culprits(/* ofService= */ true)).containsExactly(42);
    }

    /** Line 41 becomes more expensive, and line 42 is new. */
    private static List<Integer> culprits(boolean ofService) throws Exception {
        SampleLines now =
                new SampleLines().line(41, "java.util.Map#get", 12_000, 3).line(42, "java.util.List#add", 50, 1);
        BaselineFile baseline = BaselineFile.of("main", List.of(cost(SampleLines.tariff(), ofService)));
        Judged judged = new Judge(Optional.of(baseline), List.of()).judge(cost(now, ofService), List.of());
        return new CulpritSearch(judged, List.of())
                .culprits().lines().stream().map(LineCost::line).toList();
    }

    private static Cost cost(SampleLines lines, boolean ofService) throws RunException {
        return lines.cost("fees", program -> ofService ? program.fingerprint(StoredMetadata.SERVICE, "fees") : program);
    }
}
