package dev.postage.report.compare.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.read.SuiteGate;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which rows of a suite are left unchecked, and for what reason. */
final class UncheckedRowsTest {
    private static final Optional<String> MAIN = Optional.of("main");

    @TempDir
    private Path folder;

    @Test
    void aFailingTestIsNotChecked() throws Exception {
        JudgedSuite judged = check("a=1k m0=50", "a=900 m0=50 fails");

        assertThat(judged.coverage().unchecked().values()).containsExactly(Unchecked.FAILING);
        assertThat(exitCode(judged)).isEqualTo(4);
    }

    @Test
    void aFailingTestThatBreaksALimitStillFails() throws Exception {
        JudgedSuite judged = check("a=1k m0=50", "a=90k m0=89k fails");

        assertThat(judged.coverage().unchecked()).isEmpty();
        assertThat(exitCode(judged)).isEqualTo(3);
    }

    @Test
    void aFailingTestIsReportedAsFailingEvenWithoutCountsAtTheBase() throws Exception {
        Result report = new ScriptedBuilds(
                        folder, Map.of("change", "m0", "base", "a lost; b=1k m0=50", "now", "a=1k fails; b=1k m0=50"))
                .compare();

        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.suites().get(0).checked().compared().notChecked())
                .map(row -> row.reason())
                .containsExactly(Unchecked.FAILING);
    }

    @Test
    void aRepairedTestIsNotCheckedEvenIfItCostsTheSame() throws Exception {
        JudgedSuite judged = check("a=1k m0=50 fails", "a=1k m0=50");

        assertThat(judged.coverage().unchecked().values()).containsExactly(Unchecked.REPAIRED);
        assertThat(exitCode(judged)).isZero();
    }

    @Test
    void aTestThatASecondRunClearsIsChecked() throws Exception {
        SuiteGate gate = new SuiteGate(folder, List.of(), MAIN, MAIN, Optional.empty());
        gate.save(suite("", "a=10k m0=5k"));

        JudgedSuite judged = gate.judge(suite("m0+", "a=50k m0=45k"), Optional.of(suite("m0+", "a=10k m0=5k")));

        assertThat(judged.coverage().unchecked()).isEmpty();
        assertThat(exitCode(judged)).isZero();
    }

    @Test
    void withoutLimitsAFailingTestIsMeasuredLikeAnyOther() throws Exception {
        SuiteGate gate = new SuiteGate(folder, List.of(), Optional.empty(), Optional.empty(), Optional.empty());

        assertThat(gate.judge(suite("", "a=1k m0=50 fails"), Optional.empty())
                        .coverage()
                        .unchecked())
                .isEmpty();
    }

    /** Checks a change to {@code m0}  against a saved baseline. */
    private JudgedSuite check(String base, String now) throws Exception {
        SuiteGate gate =
                new SuiteGate(Files.createTempDirectory(folder, "project"), List.of(), MAIN, MAIN, Optional.empty());
        gate.save(suite("", base));
        return gate.judge(suite("m0+", now), Optional.empty());
    }

    private SuiteCost suite(String change, String tests) throws Exception {
        return new ScriptedBuilds(folder, Map.of("change", change, "now", tests))
                .counted(ScriptedBuilds.NOW)
                .suites()
                .get("");
    }

    private static int exitCode(JudgedSuite judged) {
        return Draft.of(judged).finishCheck(/* allChanges= */ false).exitCode();
    }
}
