package dev.postage.agent.collect.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.collect.totals.CounterTotals;
import dev.postage.agent.collect.totals.InvocationCost;
import dev.postage.agent.collect.totals.InvocationDetails;
import dev.postage.agent.collect.totals.MethodMeters;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InvocationStatisticsTest {

    private final InvocationStatistics row =
            new InvocationStatistics("", new MethodName("", "orders", ""), "orders", CounterTotals.STANDARD);

    @Test
    void countsEachMessageOfABatchAsARun() {
        row.addRequest(instructions(900), null, 1, false);
        row.addRequest(instructions(300), null, 3, false);
        row.addRequest(instructions(700), null, 7, true);

        PointCounts counts = counts();
        assertThat(counts.runs()).isEqualTo(11);
        assertThat(counts.thrown()).isEqualTo(7);
        assertThat(counts.later().instructions()).isEqualTo(1_000);
        assertThat(counts.lowest().instructions()).isEqualTo(100);
        assertThat(counts.highest().instructions()).isEqualTo(100);
    }

    @Test
    void keepsTheFirstBatchAsOneRun() {
        row.addRequest(instructions(5_000), null, 5, false);
        row.addRequest(instructions(200), null, 2, false);

        PointCounts counts = counts();
        assertThat(counts.runs()).isEqualTo(3);
        assertThat(counts.first().instructions()).isEqualTo(5_000);
        assertThat(counts.later().instructions()).isEqualTo(200);
    }

    @Test
    void roundsTheExtremesOfAGrowingBatchAwayFromItsMean() {
        row.addRequest(instructions(900), null, 1, false);
        RunTotals batch = row.addRequest(instructions(4), null, 4, false);
        row.grow(batch, instructions(6), null);

        assertThat(counts().lowest().instructions()).isEqualTo(2);
        assertThat(counts().highest().instructions()).isEqualTo(3);
    }

    private static InvocationCost instructions(long count) {
        return new InvocationCost(new long[] {count, 0, 0}, null, InvocationDetails.NONE);
    }

    private PointCounts counts() {
        List<PointCounts> counts = new ArrayList<>();
        row.addTo(counts, new ArrayList<>(), new CodeCountsBuilder(null, null, new MethodMeters()));
        return counts.get(0);
    }
}
