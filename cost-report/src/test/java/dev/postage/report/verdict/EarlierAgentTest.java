package dev.postage.report.verdict;

import static dev.postage.report.sample.Samples.counts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.ThreadNames;
import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.BackgroundCost;
import dev.postage.report.cost.Cost;
import dev.postage.report.document.text.IncomparabilityFormatter;
import dev.postage.report.runs.EarlierAgent;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Observations;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Verdicts on a method named by {@code inside}, against baselines of today's agent and of one that counted less. */
final class EarlierAgentTest {
    private static final String EARLIER = "0.1.0+2";
    private static final String TODAY = "0.1.0+3";
    private static final String METHOD = "com.acme.Till#add";
    private static final String WORKER = "worker" + ThreadNames.OUTSIDE;

    @Test
    void unchangedCodePasses() throws Exception {
        assertThat(verdict(EARLIER, METHOD, program("same", 4_000))).isEqualTo(new Verdict.Pass());
        assertThat(verdict(EARLIER, METHOD, program("same", 4_000).helper(WORKER, 50_000)))
                .isEqualTo(new Verdict.Pass());
    }

    @Test
    void aRegressionFails() throws Exception {
        assertThat(verdict(EARLIER, METHOD, program("other", 8_000))).isInstanceOf(Verdict.Breach.class);
        assertThat(verdict(TODAY, METHOD, program("same", 8_000))).isInstanceOf(Verdict.Breach.class);
    }

    @Test
    void growthOfUnchangedCodeIsDueToTheAgent() throws Exception {
        Verdict verdict = verdict(EARLIER, METHOD, program("same", 8_000));

        assertThat(verdict).isInstanceOf(Verdict.NotComparable.class);
        assertThat(IncomparabilityFormatter.lines(verdict.obstacles().get(0), "main"))
                .containsExactly("  Postage now counts work that baseline main left out. Save the baseline again.");
    }

    @Test
    void tasksAreOnlyComparedWithABaselineThatHasThem() throws Exception {
        SampleProgram handsOver = program("other", 4_000).fingerprint(Observations.FOLLOWED_TASKS, "true");

        assertThat(verdict(EARLIER, METHOD, handsOver)).isInstanceOf(Verdict.NotComparable.class);
        assertThat(verdict(EARLIER, METHOD + EarlierAgent.FOLLOWING, handsOver)).isEqualTo(new Verdict.Pass());
        assertThat(verdict(TODAY, METHOD, handsOver)).isEqualTo(new Verdict.Pass());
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
        assertThat(verdict(EARLIER, METHOD, program("other", 100).helper(WORKER, 50_000)))
                .isInstanceOf(Verdict.NotComparable.class);
    }

    @Test
    void theCountsOfATestSayWhetherItHasChanged() throws Exception {
        Map<String, String> test = Map.of(
                Fingerprint.AGENT_VERSION, EARLIER, Fingerprint.INSIDE, METHOD, Observations.TEST_INPUTS, "unknown");

        assertThat(verdict(test, program("other", 4_000).helper(WORKER, 50_000)))
                .isEqualTo(new Verdict.Pass());
        assertThat(verdict(test, program("other", 100).helper(WORKER, 50_000)))
                .isInstanceOf(Verdict.NotComparable.class);
    }

    @Test
    void aBaselineWithTheProbesOfJacocoIsToBeSavedAgain() {
        Fingerprint.Difference agents = new Fingerprint.Difference(
                Fingerprint.OTHER_AGENTS, Optional.of("jacocoagent.jar (after)"), Optional.of(""));

        assertThat(IncomparabilityFormatter.lines(new Verdict.Obstacle.OtherFingerprint(List.of(agents)), "main"))
                .contains("  Postage no longer counts JaCoCo's probes. Save the baseline again.");
    }

    private static Verdict verdict(String agent, String inside, SampleProgram now) throws Exception {
        return verdict(Map.of(Fingerprint.AGENT_VERSION, agent, Fingerprint.INSIDE, inside), now);
    }

    /** The baseline has 4,000 instructions of the program "same", and no figure for other threads. */
    private static Verdict verdict(Map<String, String> conditions, SampleProgram now) throws Exception {
        Recorded entry = Recorded.of(cost(anywhere("same", 4_000)));
        Recorded saved = entry.with(entry.fingerprint().with(conditions));
        BaselineFile baseline = new BaselineFile("main", true, new TreeMap<>(Map.of("raw", saved)));
        return new Judge(Optional.of(baseline), List.of())
                .judge(cost(now), List.of())
                .verdict();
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
