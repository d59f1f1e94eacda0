package dev.postage.report.measure;

import static dev.postage.report.sample.LiveRuns.heap;
import static dev.postage.report.sample.LiveRuns.type;
import static dev.postage.report.sample.Samples.consumer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.LiveMemory;
import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.sample.LiveRuns;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Further JVMs measure retained memory only when the verdict may depend on it. */
final class MissingLiveMemoryTest {
    @Test
    void addsOneJvmForEachSideThatLacksItsLiveMemory() throws RunException {
        assertThat(cost(completed(runs(100))).figures().steady().extra(LiveMemory.OBJECTS))
                .isEqualTo(10);
    }

    @Test
    void isNeededForALimitOnRetainedMemoryButForNoOther() throws RunException, LimitException {
        assertThat(isNeeded(Judge.withoutBaseline(), 100, limit("retained.bytes<=0")))
                .isTrue();
        assertThat(isNeeded(Judge.withoutBaseline(), 100, limit("bytes<=0"))).isFalse();
    }

    @Test
    void isNeededAgainstABaselineOnlyIfTheCountsOrTheProgramHaveChanged() throws RunException {
        Judge judge = judge(completed(runs(100)));
        List<Run> others = runs(100).runs().stream()
                .map(run -> run.withFingerprint(Map.of(PlatformChange.PROGRAM_DIGEST, "bbbb")))
                .toList();
        RunSet edited = RunSet.controlled(others, List.of(others.getLast()));

        assertThat(isNeeded(judge, 100, List.of())).isFalse();
        assertThat(isNeeded(judge, 101, List.of())).isTrue();
        assertThat(MissingLiveMemory.isNeeded(judge.judge(cost(edited), List.of()), false))
                .isTrue();
        assertThat(isNeeded(judge, 200, List.of())).isTrue();
        assertThat(isNeeded(judge(runs(100)), 101, List.of())).isFalse();
    }

    @Test
    void isAddedWithoutAVerdictOnlyIfItIsAskedForAndMissing() throws RunException {
        RunSeries series = RunSeries.inOneJvm(10);
        Judge judge = Judge.withoutBaseline();

        assertThat(series.measuring(MetricId.standard()).retained()).isFalse();
        assertThat(series.measuring(MetricId.parse("retained.bytes").stream().toList())
                        .retained())
                .isTrue();
        assertThat(MissingLiveMemory.canAdd(judge.judge(cost(runs(100)), List.of())))
                .isTrue();
        assertThat(MissingLiveMemory.canAdd(judge.judge(cost(completed(runs(100))), List.of())))
                .isFalse();
    }

    private static boolean isNeeded(Judge judge, int instructions, List<Limit> limits) throws RunException {
        return MissingLiveMemory.isNeeded(judge.judge(cost(runs(instructions)), limits), false);
    }

    private static List<Limit> limit(String text) throws LimitException {
        return List.of(Limit.parse(text, new Origin.ConfigurationLine("postage.yaml", 1)));
    }

    private static Judge judge(RunSet baseline) {
        TreeMap<String, Recorded> entries = new TreeMap<>(Map.of("sample", Recorded.of(cost(baseline))));
        return new Judge(Optional.of(new BaselineFile("main", true, entries)), List.of());
    }

    private static RunSet completed(RunSet runs) throws RunException {
        RunStrategy strategy = new MissingLiveMemory(List.of(runs));
        List<Run> made = new ArrayList<>();
        while (strategy.next(made) instanceof RunStrategy.Next next) {
            assertThat(next.liveMemory()).isTrue();
            long n = next.deliveries();
            made.add(run(n, 999, Optional.of(heap(type("shop.Node", n, 24 * n)))));
        }
        assertThat(made).extracting(Run::n).containsExactly(10L, 20L);
        return ((RunStrategy.Done) strategy.next(made)).measurements().get(0);
    }

    private static Cost cost(RunSet runs) {
        return Cost.of(Scenario.of("sample", Expectation.OPEN), List.of(runs), Owners.standard());
    }

    private static RunSet runs(int instructions) throws RunException {
        Run larger = run(20, instructions, Optional.empty());
        return RunSet.controlled(List.of(run(10, instructions, Optional.empty()), larger), List.of(larger));
    }

    private static Run run(long n, int instructions, Optional<LiveMemory> live) throws RunException {
        return LiveRuns.run(
                consumer(instructions, 1, 16)
                        .fingerprint(PlatformChange.PROGRAM_DIGEST, "aaaa")
                        .counts(n),
                live);
    }
}
