package dev.postage.report.verdict;

import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.sample.Samples.cost;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.SampleProgram;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SuggestedLimitsTest {
    private static List<String> limits(Cost cost) {
        return SuggestedLimits.of(cost).stream()
                .map(limit -> limit.metric().label() + "<=" + limit.atMost().toPlainString())
                .toList();
    }

    private static Verdict verdict(Cost cost, List<String> limits) throws Exception {
        return new Judge(java.util.Optional.empty(), List.of())
                .judge(cost, Judging.limits(limits.toArray(String[]::new)))
                .verdict();
    }

    @Test
    void addsHeadroomToInstructionsButNotToExactObjects() throws Exception {
        Cost cost = cost("raw", consumer(10, 1, 16));
        assertThat(limits(cost)).containsExactly("blocks<=102", "bytes<=5090", "instructions<=44500");
        assertThat(verdict(cost, limits(cost))).isEqualTo(new Verdict.Pass());
        assertThat(verdict(cost("raw", consumer(10, 2, 96)), limits(cost))).isInstanceOf(Verdict.Breach.class);
    }

    /** As when now and then a table grows. */
    @Test
    void objectsThatVaryALittleLeaveNoRoomForOneMore() throws Exception {
        Cost cost = varying(10_000, 10_001, 1);
        assertThat(limits(cost).get(0)).isEqualTo("blocks<=102.5");
        assertThat(verdict(cost, limits(cost))).isEqualTo(new Verdict.Pass());
        assertThat(verdict(varying(10_000, 10_001, 2), limits(cost))).isInstanceOf(Verdict.Breach.class);
    }

    private static Cost varying(long one, long other, long blocks) throws Exception {
        List<Run> runs = new ArrayList<>();
        for (long n : new long[] {1, 10, 20}) {
            runs.add(run(one, blocks, n));
        }
        return Cost.of(
                Scenario.of("raw", Expectation.OPEN),
                List.of(RunSet.of(runs).with(run(other, blocks, 20))),
                Owners.standard());
    }

    private static Run run(long instructions, long blocks, long n) throws Exception {
        SampleProgram program = consumer(instructions, blocks, 16 * blocks);
        return Run.withDeliveryPoint(n, program.counts(n), ThreadFilter.standard());
    }
}
