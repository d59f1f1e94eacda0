package dev.postage.report.verdict;

import static dev.postage.report.sample.Samples.counts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.ThreadNames;
import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Baselines;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.BackgroundCost;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Measure;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.document.text.IncomparabilityFormatter;
import dev.postage.report.result.Result;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.runs.StoredMetadata;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verdicts on a method named by {@code inside}, against baselines of today's agent and of one that counted less. */
final class UnknownValuesTest {
    private static final String EARLIER = "0.1.0+2";
    private static final String TODAY = "0.1.0+3";
    private static final String METHOD = "com.acme.Till#add";
    private static final String WORKER = "worker" + ThreadNames.OUTSIDE;

    @TempDir
    private Path folder;

    @Test
    void unchangedCodePasses() throws Exception {
        assertThat(verdict(EARLIER, program("same", 4_000))).isEqualTo(new Verdict.Pass());
        assertThat(verdict(EARLIER, program("same", 4_000).helper(WORKER, 50_000)))
                .isEqualTo(new Verdict.Pass());
    }

    @Test
    void aRegressionFails() throws Exception {
        assertThat(verdict(EARLIER, program("other", 8_000))).isInstanceOf(Verdict.Breach.class);
        assertThat(verdict(TODAY, program("same", 8_000))).isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void growthOfUnchangedCodeGetsOneLineThatSaysHowToSaveAgain() throws Exception {
        Judged judged = judged(Map.of(Fingerprint.AGENT_VERSION, EARLIER), program("same", 8_000));

        String json = ReportDocument.of(Result.of(new Report(List.of(judged, judged), false)))
                .json();
        String text = TerminalReport.render(ReportDocument.read(json).result(), false);

        assertThat(text.replaceAll("\\s+", " "))
                .containsOnlyOnce("Another version of Postage saved baseline main, so growth in instructions cannot be"
                        + " checked. Save it again with --save-baseline main.")
                .doesNotContain("Not comparable")
                .contains("(exit code 4)");
    }

    @Test
    void tasksAreOnlyComparedWithABaselineThatHasThem() throws Exception {
        SampleProgram handsOver = program("other", 8_000).fingerprint(StoredMetadata.FOLLOWED_TASKS, "true");
        Map<String, String> followed = Map.of(
                Fingerprint.AGENT_VERSION, EARLIER, Fingerprint.INSIDE, METHOD + " and the tasks they hand over");

        assertThat(unknown(verdict(EARLIER, handsOver))).containsExactly("instructions", "objects", "bytes");
        assertThat(judged(followed, handsOver).verdict()).isInstanceOf(Verdict.Breach.class);
        assertThat(verdict(TODAY, handsOver)).isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void aMissingMetricMattersOnlyIfItCouldBreakItsLimit() throws Exception {
        assertThat(unknown(verdict(EARLIER, program("same", 4_000).metric("sql.statements", 1))))
                .containsExactly("sql.statements");
        assertThat(verdict(EARLIER, program("other", 4_000).metric("bytes.direct", 200)))
                .isEqualTo(new Verdict.Pass());
    }

    @Test
    void aBrokenLimitOutweighsAMissingMetric() throws Exception {
        assertThat(verdict(EARLIER, program("other", 8_000).metric("sql.statements", 1)))
                .isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void anotherSystemMayLackAMetric() throws Exception {
        Map<String, String> windows = Map.of(Fingerprint.AGENT_VERSION, EARLIER, PlatformChange.SYSTEM, "Windows 11");
        SampleProgram now = program("same", 4_000)
                .fingerprint(PlatformChange.SYSTEM, "Linux")
                .metric("file.writes", 1);

        assertThat(judged(windows, now).verdict()).isEqualTo(new Verdict.Pass());
    }

    @Test
    void workThatMovesToAWatchedThreadBreaksTheBackgroundLimit() throws Exception {
        Cost now = cost(program("other", 100).helper(WORKER, 50_000));
        Verdict verdict = Judging.judge(List.of(), cost(program("same", 4_000)))
                .judge(now, List.of())
                .verdict();

        assertThat(((Verdict.Breach) verdict).broken())
                .extracting(check -> check.limit().measure().id())
                .containsExactly(BackgroundCost.METRIC);
    }

    @Test
    void workThatMovesGetsNoVerdictIfTheBaselineHasNoBackground() throws Exception {
        assertThat(unknown(verdict(EARLIER, program("other", 100).helper(WORKER, 50_000))))
                .containsExactly("background.instructions");
    }

    @Test
    void theCountsOfATestSayWhetherItHasChanged() throws Exception {
        Map<String, String> test = Map.of(Fingerprint.AGENT_VERSION, EARLIER, Fingerprint.TEST_INPUTS, "unknown");

        assertThat(judged(test, program("other", 4_000).helper(WORKER, 50_000)).verdict())
                .isEqualTo(new Verdict.Pass());
        assertThat(judged(test, program("other", 100).helper(WORKER, 50_000)).verdict())
                .isInstanceOf(Verdict.NotComparable.class);
    }

    @Test
    void aBaselineWithTheProbesOfJacocoIsToBeSavedAgain() {
        Fingerprint.Difference agents = new Fingerprint.Difference(
                Fingerprint.OTHER_AGENTS, Optional.of("jacocoagent.jar (after)"), Optional.of(""));

        assertThat(IncomparabilityFormatter.lines(new Verdict.Obstacle.OtherFingerprint(List.of(agents)), "main"))
                .contains("  Postage no longer counts JaCoCo's probes. Save the baseline again.");
    }

    private static List<String> unknown(Verdict verdict) {
        assertThat(verdict).isInstanceOf(Verdict.NotComparable.class);
        assertThat(verdict.obstacles()).hasSize(1);
        return ((Verdict.Obstacle.OutdatedBaseline) verdict.obstacles().get(0))
                .measures().stream().map(Measure::displayName).toList();
    }

    private Verdict verdict(String agent, SampleProgram now) throws Exception {
        return judged(Map.of(Fingerprint.AGENT_VERSION, agent), now).verdict();
    }

    /** The stored baseline has 4,000 instructions of the program "same", and no figure for other threads. */
    private Judged judged(Map<String, String> conditions, SampleProgram now) throws Exception {
        Recorded entry = Recorded.of(cost(anywhere("same", 4_000)));
        Recorded saved = entry.with(
                entry.fingerprint().with(Map.of(Fingerprint.INSIDE, METHOD)).with(conditions));
        Baselines baselines = new Baselines(folder);
        baselines.write(new BaselineFile("main", true, new TreeMap<>(Map.of("raw", saved))));
        return new Judge(Optional.of(baselines.read("main")), List.of()).judge(cost(now), List.of());
    }

    private static Cost cost(SampleProgram program) throws Exception {
        return Judging.costOf(
                Samples.runs(program, ThreadFilter.standard(), 1, 1_000, 2_000).runs());
    }

    private static SampleProgram program(String digest, long instructions) {
        return anywhere(digest, instructions).fingerprint(Fingerprint.INSIDE, METHOD);
    }

    private static SampleProgram anywhere(String digest, long instructions) {
        return new SampleProgram()
                .method("com.acme.Till", "add", "()V", counts(100, 0, 0), counts(instructions, 0, 0))
                .fingerprint(Fingerprint.AGENT_VERSION, TODAY)
                .fingerprint(PlatformChange.PROGRAM_DIGEST, digest);
    }
}
