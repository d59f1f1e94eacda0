package dev.postage.report.compare.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.suite.RowName;
import dev.postage.report.cost.suite.RowRuns;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.document.section.table.Verbosity;
import dev.postage.report.read.SuiteGate;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Result;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.Lack;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each scripted set-up stands for the container {@code Spec.given}, and the tests are all in that spec. */
final class ContainerRowsTest {
    private static final Optional<String> MAIN = Optional.of("main");
    private static final String BASE = "a=10 set-up:a=1k set-up:m0=50";
    private static final String GROWN = "a=10 set-up:a=9k set-up:m0=8050";

    /** The path of the scripted test in each class. */
    private static final Map<String, String> PATHS = Map.of("A", "given -- a", "B", "given -- b", "C", "other -- c");

    @TempDir
    Path folder;

    @Test
    void growthInAContainerFails() throws Exception {
        assertThat(exitCode(check(BASE, GROWN))).isEqualTo(3);
    }

    @Test
    void aContainerThatHasNotGrownIsNotReportedAsATest() throws Exception {
        assertThat(check(BASE, BASE).reported())
                .map(row -> row.cost().method().name())
                .containsExactly("given -- a");
    }

    @Test
    void theTableOfSuitesDoesNotCountAGrownSetUpAsATest() throws Exception {
        Result report = new ScriptedBuilds(folder, Map.of("name", "app", "change", "m0+", "base", BASE, "now", GROWN))
                .beside(new ScriptedBuilds(folder, Map.of("name", "lib", "base", "b=1k", "now", "b=1k")))
                .compare();

        assertThat(TerminalReport.render(report, false, new Verbosity(true, true)))
                .containsPattern("app +1 +1 test and 1 set-up method: 1 pass, 1 fail");
    }

    @Test
    void onlyItsOwnTestsCanOutweighAContainer() throws Exception {
        assertThat(exitCode(check(BASE + "; b=900k", GROWN + "; b=900k"))).isZero();
        assertThat(exitCode(check(BASE + "; c=900k", GROWN + "; c=900k"))).isEqualTo(3);
    }

    @Test
    void aContainerHasOtherDataIfItDeclaresANewTest() throws Exception {
        assertThat(exitCode(check(BASE, GROWN + "; b=10"))).isEqualTo(4);
        assertThat(exitCode(check(BASE, GROWN + "; c=10"))).isEqualTo(3);
    }

    @Test
    void aBaselineWithoutTheContainerOfItsTestsGivesNoVerdict() throws Exception {
        JudgedSuite judged = check("a=10", GROWN);

        assertThat(judged.coverage().lacking()).containsExactly(Lack.SET_UP);
        assertThat(exitCode(judged)).isEqualTo(4);
    }

    @Test
    void aContainerInANewClassIsMerelyNew() throws Exception {
        JudgedSuite judged = check("a=10", "a=10; b=10 set-up:b=1k set-up:m0=50");

        assertThat(judged.coverage().lacking()).isEmpty();
    }

    /** Checks a change to {@code m0}  against a saved baseline. */
    private JudgedSuite check(String base, String now) throws Exception {
        SuiteGate gate =
                new SuiteGate(Files.createTempDirectory(folder, "project"), List.of(), MAIN, MAIN, Optional.empty());
        gate.save(suite("", base));
        return gate.judge(suite("m0+", now), Optional.empty());
    }

    private SuiteCost suite(String change, String tests) throws Exception {
        SuiteCost suite = new ScriptedBuilds(folder, Map.of("change", change, "now", tests))
                .counted(ScriptedBuilds.NOW)
                .suites()
                .get("");
        return suite.withTests(
                suite.tests().stream().map(ContainerRowsTest::inSpec).toList());
    }

    private static TestCost inSpec(TestCost row) {
        String name =
                row.isSetUp() ? "given (container)" : PATHS.get(row.method().className());
        MethodKey key = new MethodKey("Spec", name, "()V");
        return row.namedLike(new TestCost(
                new RowName(key, name), new RowRuns(0, row.first(), row.later()), row.details(), row.row()));
    }

    private static int exitCode(JudgedSuite judged) {
        return Draft.of(judged).finishCheck(/* allChanges= */ false).exitCode();
    }
}
