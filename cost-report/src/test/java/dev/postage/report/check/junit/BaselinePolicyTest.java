package dev.postage.report.check.junit;

import static dev.postage.report.sample.Samples.consumer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.check.accept.AcceptFiles;
import dev.postage.report.cost.Cost;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.sample.Samples;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Origin;
import dev.postage.report.verdict.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sample program allocates 101 objects per message besides those of its handler. */
final class BaselinePolicyTest {
    private static final String ADDS = "shop.TillTest#adds";
    private static final String SUMS = "shop.TillTest#sums";

    @TempDir
    private Path folder;

    private final List<Boolean> confirmations = new ArrayList<>();
    private Judged verdictInEngine;
    private boolean onBuildServer;
    private List<String> obsolete = List.of();

    @ParameterizedTest
    @CsvSource({
        "CHECK, false, true",
        "CHECK, true, false",
        "PROVE, true, false",
        "RECORD, true, true",
        "COMPARE, true, true"
    })
    void aMissingEntryIsSavedUnlessNobodyWouldCommitIt(TestMode mode, boolean server, boolean saved) throws Exception {
        onBuildServer = server;

        TestOutcome outcome = check(ADDS, mode, 100, 1);

        assertThat(verdict(outcome)).isInstanceOf(saved ? Verdict.Pass.class : Verdict.NoBaseline.class);
        assertThat(new Baselines(folder).read("till").exists()).isEqualTo(saved);
        assertThat(confirmations).containsExactly(saved);
    }

    @Test
    void growthFailsUntilTheEntryIsRenewed() throws Exception {
        check(ADDS, TestMode.CHECK, 100, 1);

        assertThat(verdict(check(ADDS, TestMode.CHECK, 100, 4))).isInstanceOf(Verdict.Breach.class);
        assertThat(check(ADDS, TestMode.SAVE_BASELINE, 100, 4).replaced()).isPresent();
        assertThat(verdict(check(ADDS, TestMode.CHECK, 100, 4))).isInstanceOf(Verdict.Pass.class);
        assertThat(check(ADDS, TestMode.SAVE_BASELINE, 100, 4).replaced()).isEmpty();
    }

    @Test
    void theEngineGetsTheVerdictAgainstTheBaseline() throws Exception {
        check(ADDS, TestMode.CHECK, 100, 1);

        TestOutcome outcome = check(ADDS, TestMode.CHECK, 100, 4);

        assertThat(verdictInEngine.verdict()).isInstanceOf(Verdict.Breach.class);
        assertThat(outcome.result()).isSameAs(verdictInEngine);
    }

    @Test
    void aFixedLimitAddsToTheDefaultLimits() throws Exception {
        check(ADDS, TestMode.CHECK, 100, 1, "objects<=105");

        assertThat(verdict(check(ADDS, TestMode.CHECK, 100, 1, "objects<=105"))).isInstanceOf(Verdict.Pass.class);
        assertThat(verdict(check(ADDS, TestMode.CHECK, 100, 4, "objects<=105"))).isInstanceOf(Verdict.Breach.class);

        TestOutcome renewal = check(ADDS, TestMode.SAVE_BASELINE, 100, 5, "objects<=105");
        assertThat(renewal.saved()).isEmpty();
        assertThat(((Judged) renewal.result()).grown())
                .extracting(growth -> growth.method().name())
                .containsExactly("handle");
    }

    @Test
    void aComparisonWithoutAnEntryListsTheDefaultLimitsAsUnchecked() throws Exception {
        Judged judged = (Judged) check(ADDS, TestMode.COMPARE, 100, 1).result();

        assertThat(judged.checks())
                .extracting(LimitCheck::outcome)
                .containsExactly(
                        LimitCheck.Outcome.UNCHECKED, LimitCheck.Outcome.UNCHECKED, LimitCheck.Outcome.UNCHECKED);
    }

    @Test
    void aRenamedTestTakesOverTheOldNumbers() throws Exception {
        check(ADDS, TestMode.CHECK, 100, 1);
        Baselines baselines = new Baselines(folder);
        var old = baselines.read("till").scenarios().get(ADDS);
        obsolete = List.of(ADDS);

        TestOutcome outcome = check(SUMS, TestMode.CHECK, 200, 1);

        assertThat(outcome.renamed()).map(TestEntry::name).contains(ADDS);
        assertThat(baselines.read("till").scenarios()).containsOnlyKeys(SUMS);
        assertThat(baselines.read("till").scenarios().get(SUMS).figures()).isEqualTo(old.figures());
    }

    @Test
    void aRenamedTestThatGrewOnABuildServerIsMeasuredAgainForItsSourceLines() throws Exception {
        check(ADDS, TestMode.CHECK, 100, 1);
        obsolete = List.of(ADDS);
        onBuildServer = true;

        TestOutcome outcome = check(SUMS, TestMode.CHECK, 100, 4);

        assertThat(verdict(outcome)).isInstanceOf(Verdict.Breach.class);
        assertThat(outcome.result()).isSameAs(verdictInEngine);
    }

    private TestOutcome check(String name, TestMode mode, long instructions, long objects, String... limits)
            throws Exception {
        List<Limit> parsed = new ArrayList<>();
        for (String limit : limits) {
            parsed.add(Limit.parse(limit, new Origin.CommandLine(limit)));
        }
        Cost cost = Samples.cost(name, consumer(instructions, objects, 16).fingerprint(Fingerprint.INSIDE, name));
        BaselinePolicy.Meter meter = (settings, judge, confirm) -> {
            confirmations.add(confirm);
            verdictInEngine = judge.apply(cost);
            return verdictInEngine;
        };
        AnnotatedTest test = new AnnotatedTest(name, "", name, "till", parsed, List.of());
        return new BaselinePolicy(test, mode, new TestBaselines(new Baselines(folder)), onBuildServer)
                .check(meter, obsolete);
    }

    private static Verdict verdict(TestOutcome outcome) {
        return ((Judged) outcome.result()).verdict();
    }

    @Test
    void acceptedGrowthPassesUntilThereIsMore() throws Exception {
        check(ADDS, TestMode.CHECK, 100, 1);

        assertThat(check(ADDS, TestMode.ACCEPT, 100, 4).saved().orElseThrow().toString())
                .endsWith(".accept");
        assertThat(verdict(check(ADDS, TestMode.CHECK, 100, 4))).isInstanceOf(Verdict.Pass.class);
        assertThat(verdict(check(ADDS, TestMode.CHECK, 100, 8))).isInstanceOf(Verdict.Breach.class);

        check(ADDS, TestMode.SAVE_BASELINE, 100, 4);
        assertThat(AcceptFiles.of(new Baselines(folder), "till").files()).isEmpty();
    }
}
