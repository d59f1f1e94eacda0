package dev.postage.report.cost;

import static dev.postage.report.sample.LiveRuns.heap;
import static dev.postage.report.sample.LiveRuns.type;
import static dev.postage.report.sample.Samples.consumer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.postage.agent.counts.LiveMemory;
import dev.postage.agent.counts.LiveMemory.Size;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.StoredMetadata;
import dev.postage.report.sample.LiveRuns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The arithmetic of retained memory, for runs of 100 and 200 messages. */
final class RetainedCostsTest {
    private static final String OBJECTS = LiveMemory.OBJECTS;
    private static final String BYTES = LiveMemory.BYTES;

    @Test
    void isTheDifferenceByTypeAndLeavesTheCostExact() throws RunException {
        Cost cost = cost(runs(
                heap(type("shop.Node", 100, 2_400), type("[[Lshop.Line;", 107, 3_424)),
                heap(type("shop.Node", 200, 4_800), type("[[Lshop.Line;", 207, 6_624))));

        Counts steady = cost.figures().steady();
        assertThat(steady.extra(OBJECTS)).isEqualTo(200);
        assertThat(steady.extra(BYTES)).isEqualTo(5_600);
        assertThat(Items.of(steady, BYTES)).containsExactly(entry("shop.Line[][]", 3_200L), entry("shop.Node", 2_400L));
        assertThat(cost.metrics()).extracting(MetricId::label).contains(OBJECTS, BYTES, LiveMemory.DIRECT);
        assertThat(cost.exact()).isTrue();
    }

    @Test
    void ignoresOneOffObjectsShrinkingTypesAndTheHarness() throws RunException {
        Counts steady = steady(
                heap(
                        type("java.lang.String", 9_000, 216_000),
                        type("[B", 9_000, 500_000),
                        type("shop.Gone", 500, 8_000)),
                heap(
                        type("java.lang.String", 9_030, 216_720),
                        type("[B", 9_030, 503_000),
                        type("org.junit.jupiter.Descriptor", 100, 2_400),
                        type("java.lang.PostageThread", 100, 9_600)));

        assertThat(steady.extra()).isEmpty();
    }

    @Test
    void countsOnlyWhatAServiceKeepsInEveryRound() throws RunException {
        LiveMemory.Type nodes = type("shop.Node", 100, 2_400);

        assertThat(inService(nodes, nodes)).isEqualTo(2_400);
        assertThat(inService(nodes, type("shop.Session", 100, 2_400))).isZero();
        assertThat(inService(type("[B", 1, 140_000), type("[B", 1, 16_000))).isZero();
        assertThat(inService(type("[B", 1, 140_000), type("[B", 1, 70_000))).isEqualTo(70_000);
    }

    private static long inService(LiveMemory.Type... growthByRound) throws RunException {
        List<RunSet> rounds = new ArrayList<>();
        for (LiveMemory.Type growth : growthByRound) {
            rounds.add(RunSet.of(runs(heap(), heap(growth)).runs().stream()
                    .map(run -> run.with(StoredMetadata.read(Map.of(StoredMetadata.SERVICE, "shop"))))
                    .toList()));
        }
        return Cost.of(Scenario.of("shop", Expectation.OPEN), rounds, Owners.standard())
                .figures()
                .steady()
                .extra(BYTES);
    }

    @Test
    void leavesOutStringsThatTheCompilerInterned() throws RunException {
        LiveMemory smaller = strings(9_000, 500_000, 3_000, 200_000);

        assertThat(steady(smaller, strings(9_090, 504_500, 3_090, 206_660)).extra())
                .isEmpty();
        assertThat(Items.of(steady(smaller, strings(9_190, 507_700, 3_090, 206_660)), BYTES))
                .containsExactly(entry("byte[]", 3_200L), entry("java.lang.String", 2_400L));
    }

    @Test
    void deadEntriesOfTheStringTableHideNoLeak() throws RunException {
        Counts steady = steady(strings(9_000, 500_000, 3_000, 200_000), strings(9_100, 503_200, 4_000, 200_000));

        assertThat(steady.extra(BYTES)).isEqualTo(5_600);
    }

    private static LiveMemory strings(long strings, long arrayBytes, long interned, long internedBytes) {
        return heap(
                type("java.lang.String", strings, 24 * strings),
                type("[B", strings, arrayBytes),
                type(LiveMemory.INTERNED, interned, internedBytes));
    }

    @Test
    void dropsTheDriftOfATypeThatAlsoLeaks() throws RunException {
        Counts steady = steady(heap(type("shop.Node", 17, 408)), heap(type("shop.Node", 120, 2_880)));

        assertThat(steady.extra(OBJECTS)).isEqualTo(100);
        assertThat(steady.extra(BYTES)).isEqualTo(2_400);
    }

    @Test
    void countsAnArrayThatOnlyGrowsInSize() throws RunException {
        Counts steady = steady(heap(type("[B", 9_000, 500_000)), heap(type("[B", 9_000, 501_152)));

        assertThat(steady.extra(OBJECTS)).isZero();
        assertThat(Items.of(steady, BYTES)).containsExactly(entry("byte[]", 1_152L));
    }

    @Test
    void addsUpGeneratedClassesWhoseNumbersDiffer() throws RunException {
        Counts steady = steady(
                heap(type("shop.Till$$Lambda$7/0x0000000800c01000", 100, 1_600)),
                heap(type("shop.Till$$Lambda$9/0x0000000800c02000", 200, 3_200)));

        assertThat(Items.of(steady, OBJECTS)).containsExactly(entry("shop.Till$$Lambda", 100L));
    }

    @Test
    void countsDirectMemoryButNotOneMoreBuffer() throws RunException {
        assertThat(steady(direct(101, 110_000), direct(201, 212_400)).extra(LiveMemory.DIRECT))
                .isEqualTo(102_400);
        assertThat(steady(direct(1, 8_192), direct(2, 8_400)).extra(LiveMemory.DIRECT))
                .isZero();
    }

    @Test
    void saysWhenACacheHasFilledUp() throws RunException {
        Counts steady = steady(heap(type("shop.Entry", 100, 2_400)), heap(type("shop.Entry", 170, 4_080)));

        assertThat(Items.of(steady, OBJECTS)).containsExactly(entry("shop.Entry (levels off)", 70L));
    }

    @Test
    void theThirdRunOfAProofShowsWhatLevelsOff() throws RunException {
        RunSet runs = RunSet.proving(List.of(
                run(1, Optional.empty()),
                run(100, Optional.of(heap(type("shop.Entry", 105, 2_520), type("shop.Node", 100, 2_400)))),
                run(200, Optional.of(heap(type("shop.Entry", 205, 4_920), type("shop.Node", 200, 4_800)))),
                run(300, Optional.of(heap(type("shop.Entry", 210, 5_040), type("shop.Node", 300, 7_200))))));

        assertThat(Items.of(cost(runs).figures().steady(), OBJECTS))
                .containsOnlyKeys("shop.Entry (levels off)", "shop.Node");
    }

    @Test
    void repeatsGiveAMedianAndASpreadButStayExact() throws RunException {
        LiveMemory smaller = heap(type("[B", 100, 1_000));
        Cost cost = cost(
                runs(smaller, heap(type("[B", 200, 9_000))),
                runs(smaller, heap(type("[B", 200, 3_000))),
                runs(smaller, heap(type("[B", 200, 5_000))));

        assertThat(cost.figures().steady().extra(BYTES)).isEqualTo(4_000);
        assertThat(cost.spread().lowest().extra(BYTES)).isEqualTo(2_000);
        assertThat(cost.spread().highest().extra(BYTES)).isEqualTo(8_000);
        assertThat(cost.stability().repeats())
                .extracting(each -> each.steady().extra(BYTES))
                .containsExactly(8_000L, 2_000L, 4_000L);
        assertThat(cost.exact()).isTrue();
    }

    @Test
    void isAbsentUnlessBothRunsKnowTheirLiveMemory() throws RunException {
        Cost cost = cost(RunSet.of(List.of(run(100, Optional.empty()), run(200, Optional.of(heap())))));

        assertThat(cost.metrics()).isEqualTo(MetricId.standard());
    }

    private static LiveMemory direct(long blocks, long bytes) {
        return new LiveMemory(List.of(), Optional.of(new Size(blocks, bytes)));
    }

    private static Counts steady(LiveMemory smaller, LiveMemory larger) throws RunException {
        return cost(runs(smaller, larger)).figures().steady();
    }

    private static Cost cost(RunSet... measurements) {
        return Cost.of(Scenario.of("sample", Expectation.OPEN), List.of(measurements), Owners.standard());
    }

    private static RunSet runs(LiveMemory smaller, LiveMemory larger) throws RunException {
        Run largest = run(200, Optional.of(larger));
        return RunSet.controlled(
                List.of(run(1, Optional.empty()), run(100, Optional.of(smaller)), largest), List.of(largest));
    }

    private static Run run(long n, Optional<LiveMemory> live) throws RunException {
        return LiveRuns.run(consumer(100, 1, 16).counts(n), live);
    }
}
