package dev.postage.report.baseline;

import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.sample.Samples.cost;
import static dev.postage.report.sample.Samples.counts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What {@code git diff} shows after a baseline was saved again. */
final class EntryUpdateTest {
    private static BaselineFile file(Cost... costs) {
        return BaselineFile.of("main", List.of(costs));
    }

    private static List<String> changed(BaselineFile before, BaselineFile now) {
        List<String> lines = new ArrayList<>(lines(now.keeping(before)));
        lines.removeAll(lines(before));
        return lines;
    }

    private static List<String> lines(BaselineFile file) {
        SortedMap<String, Recorded> committed = new TreeMap<>(file.scenarios());
        committed.replaceAll((name, entry) -> PackageSummary.of(entry));
        return BaselineWriter.text(committed).lines().toList();
    }

    private static SampleProgram program(long handler) {
        return consumer(handler, 1, 16).fingerprint("program.packages", "dev.postage");
    }

    @Test
    void theSameCostLeavesTheFileAsItIs() throws Exception {
        SampleProgram elsewhere = program(10)
                .fingerprint("program.at.folder", "5fd80d32d285")
                .fingerprint("program.classPath", "2")
                // each JVM starts a little differently
                .method("java.lang.Thread", "start", "()V", counts(900, 1, 24), counts(0, 0, 0));
        assertThat(changed(file(cost("raw", program(10))), file(cost("raw", elsewhere))))
                .isEmpty();
    }

    @Test
    void aChangedCostRewritesOnlyItsOwnLines() throws Exception {
        assertThat(changed(file(cost("raw", program(10))), file(cost("raw", program(11)))))
                .containsExactly(
                        "  steady 42356 102 4840",
                        "  run 93752120 211312 10212544",
                        "  method dev.postage.fixtures.raw.RawScenario handle"
                                + " (Ljava/lang/String;Lcom/rabbitmq/client/Delivery;)V 11 1 16");
    }

    @Test
    void rewritesAVaryingCostOnlyIfItMovedBeyondItsSpread() throws Exception {
        assertThat(changed(file(varying(100, 103)), file(varying(101, 104)))).isEmpty();
        assertThat(changed(file(varying(100, 103)), file(varying(200, 203)))).isNotEmpty();
    }

    private static Cost varying(long one, long other) throws Exception {
        RunSet runs = Samples.runs(program(one), ThreadFilter.standard(), 1, 10, 20)
                .with(Run.withDeliveryPoint(20, program(other).counts(20), ThreadFilter.standard()));
        return Cost.of(Scenario.of("raw", Expectation.OPEN), List.of(runs), Owners.standard());
    }

    @Test
    void otherConditionsAreWritten() throws Exception {
        SampleProgram update = program(10).fingerprint("java.runtime.version", "17.0.16+8");
        assertThat(changed(file(cost("raw", program(10))), file(cost("raw", update))))
                .containsExactly("  condition java.runtime.version 17.0.16+8");
    }
}
