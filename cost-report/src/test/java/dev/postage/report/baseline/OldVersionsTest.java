package dev.postage.report.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.Scenario;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.StoredMetadata;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.runs.TimeEstimate;
import dev.postage.report.sample.Estimated;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.ScopedLimit;
import dev.postage.report.verdict.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One file of each version that was ever written is kept, and nobody edits it: it opens for ever. */
final class OldVersionsTest {
    private static final Path SAVED = Path.of("src", "test", "resources", "baselines");
    private static final Measure BLOCKS = new Measure(Phase.STEADY, Metric.BLOCKS);

    @TempDir
    private Path folder;

    private static Recorded read(int version) throws Exception {
        return new Baselines(SAVED).read("version-" + version).scenarios().get("raw");
    }

    @Test
    void versionOneHasEachMethodAndNoSpread() throws Exception {
        Recorded raw = read(1);
        assertThat(PackageSummary.isSummary(raw)).isFalse();
        assertThat(raw.figures().messages()).isEqualTo(1_000);
        assertThat(raw.figures().steady()).isEqualTo(new Counts(55_976_000, 153_000, 7_352_000));
        assertThat(raw.figures().cold()).isEqualTo(new Counts(9_096_096, 7_465, 539_896));
        assertThat(raw.lowest(BLOCKS)).isEqualTo(raw.highest(BLOCKS)).isEqualTo(new Amount(153_000, 1_000));
        assertThat(raw.methods()).containsKey(new MethodKey("a.B C", "d", "()V"));
    }

    @Test
    void versionTwoHasTheLowestAndTheHighest() throws Exception {
        Recorded raw = read(2);
        assertThat(raw.lowest(BLOCKS)).isEqualTo(new Amount(1_020, 10));
        assertThat(raw.highest(BLOCKS)).isEqualTo(new Amount(1_030, 10));
        assertThat(raw.types()).containsEntry("byte[]", new Allocation(1_020, 48_400));
    }

    @Test
    void versionThreeHasPackagesOfLibraries() throws Exception {
        Recorded raw = read(3);
        assertThat(PackageSummary.isSummary(raw)).isTrue();
        assertThat(raw.figures()).isEqualTo(read(1).figures());
        MethodKey handle = new MethodKey(
                "dev.postage.fixtures.raw.RawScenario",
                "handle",
                "(Ljava/lang/String;Lcom/rabbitmq/client/Delivery;)V");
        assertThat(raw.method(handle)).contains(new Counts(13_630_000, 52_000, 2_528_000));
        assertThat(raw.method(new MethodKey("com.rabbitmq.client.impl.New", "a", "()V")))
                .isEmpty();
        assertThat(StoredMetadata.write(raw.metadata()))
                .containsEntry("java.runtime.version", "17.0.15+6")
                .containsEntry("program.at.home", "5e9466472c49");
    }

    /** The first two were measured by the first release, and the last one by the second. */
    static List<String> files() {
        return List.of("unpackaged-17", "unpackaged-25", "version-1", "version-2", "version-3", "version-3-measured");
    }

    @ParameterizedTest
    @MethodSource("files")
    void hasTodaysDefaultLimits(String name) throws Exception {
        assertDefaultLimits(new Baselines(SAVED).read(name));
    }

    @ParameterizedTest
    @MethodSource("files")
    void savingAnotherScenarioKeepsTheOldOnesWithTheirVerdicts(String name) throws Exception {
        Files.copy(SAVED.resolve(name + ".txt"), folder.resolve(name + ".txt"));
        Baselines baselines = new Baselines(folder);
        BaselineFile old = baselines.read(name);
        Recorded fresh = Recorded.of(Samples.cost("new", Samples.consumer(1, 1, 16)));
        Recorded stricter = new Recorded(
                fresh.figures(),
                fresh.spread(),
                Optional.empty(),
                new RecordedBreakdown(fresh.methods(), fresh.types(), TimeEstimate.pricesId(), List.of()),
                new RecordedScope(fresh.metadata(), fresh.scope().coverage(), Set.of()),
                DefaultLimit.parseAll(List.of("instructions<=+1%", "objects<=+0%", "bytes<=+0%")));

        Path file = baselines.write(new BaselineFile(name, true, new TreeMap<>(Map.of("new", stricter))).keeping(old));

        // as on another machine, which has no detail files
        SortedMap<String, Recorded> saved = BaselineReader.read(file);
        assertThat(file).content().contains("\nbaseline-version 4\n");
        assertThat(saved.remove("new").defaultLimits()).isEqualTo(stricter.defaultLimits());
        assertThat(saved).isEqualTo(old.scenarios());
        assertDefaultLimits(new BaselineFile(name, true, saved));
    }

    @Test
    void theColdStartOfAnEarlierReleaseGetsAMarginUntilItIsSavedAgain() throws Exception {
        Cost cost = Samples.cost("raw", Samples.consumer(13_630, 52, 2_528));
        long cold = cost.cold().instructions();
        Baselines baselines = new Baselines(folder);
        Path file = baselines.write(BaselineFile.of("main", List.of(cost)));
        assertThat(coldVerdict(baselines, 1)).isInstanceOf(Verdict.Breach.class);

        Files.writeString(
                file,
                Files.readString(file)
                        .replace("baseline-version 4", "baseline-version 3")
                        .replaceAll("(?m)^(columns|  limits) .*\n", ""));
        assertThat(coldVerdict(baselines, cold / 100)).isInstanceOf(Verdict.Pass.class);
        assertThat(coldVerdict(baselines, cold / 100 + 1)).isInstanceOf(Verdict.Breach.class);

        baselines.write(BaselineFile.of("main", List.of(cost)).keeping(baselines.read("main")));
        assertThat(coldVerdict(baselines, 1)).isInstanceOf(Verdict.Breach.class);
    }

    private static Verdict coldVerdict(Baselines baselines, long moreAtStart) throws Exception {
        SampleProgram program = Samples.consumer(13_630, 52, 2_528)
                .method("a.B", "<clinit>", "()V", Samples.counts(moreAtStart, 0, 0), Samples.counts(0, 0, 0));
        return new Judge(Optional.of(baselines.read("main")), List.of(ScopedLimit.parse("*:cold.instructions<=+0%")))
                .judge(Samples.cost("raw", program), List.of())
                .verdict();
    }

    private static void assertDefaultLimits(BaselineFile file) throws RunException {
        // more than 2 %, and than the variation by one in the file of version 2
        int moreObjects = 5;
        assertThat(verdict(file, 104, 0, 200)).isInstanceOf(Verdict.Pass.class);
        assertThat(verdict(file, 100, 0, 1_000)).isInstanceOf(Verdict.Breach.class);
        assertThat(verdict(file, 106, 0, 0)).isInstanceOf(Verdict.Breach.class);
        assertThat(verdict(file, 100, moreObjects, 0)).isInstanceOf(Verdict.Breach.class);
    }

    /** Judges a program under the conditions of the file's first scenario. */
    private static Verdict verdict(BaselineFile file, int instructionsPercent, int moreObjects, int moreBytes)
            throws RunException {
        String scenario = file.scenarios().firstKey();
        Recorded entry = file.scenarios().get(scenario);
        long messages = entry.figures().messages();
        Counts each = entry.spread().highest().map(total -> total / messages);
        long[] cost = Samples.counts(
                each.instructions() * instructionsPercent / 100, each.blocks() + moreObjects, each.bytes() + moreBytes);
        SampleProgram program = new SampleProgram()
                .method("a.B", "c", "()V", Samples.counts(0, 0, 0), cost)
                .hidden(entry.scope().coverage().hidden());
        StoredMetadata.write(entry.metadata()).forEach(program::fingerprint);
        boolean delivering = entry.fingerprint().entries().containsValue(Fingerprint.DELIVERING);
        ThreadFilter threads = delivering ? ThreadFilter.delivering() : ThreadFilter.standard();
        RunSet runs = Samples.runs(program, threads, 1, messages, 2 * messages);
        Judge judge = new Judge(Optional.of(file), List.of());
        Cost counted = Cost.of(Scenario.of(scenario, Expectation.EXACT), List.of(runs), Owners.standard());
        Verdict verdict = judge.judge(counted, List.of()).verdict();
        assertThat(judge.judge(Estimated.copying(1e6).addedTo(counted), List.of())
                        .verdict())
                .as("with an estimate of time, which the file lacks")
                .isInstanceOf(verdict instanceof Verdict.Breach ? Verdict.Breach.class : Verdict.NotComparable.class);
        return verdict;
    }
}
