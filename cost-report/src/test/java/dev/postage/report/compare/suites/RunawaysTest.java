package dev.postage.report.compare.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.loops.DataMappings;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.BuildResult.Outcome;
import dev.postage.report.compare.builds.TestReports;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.format.MarkdownReport;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Result;
import dev.postage.report.result.RunawayTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which failures of the base's test {@code A.runs} on the new code are reported, and how. */
final class RunawaysTest {
    private static final String OVERFLOW = "java.lang.StackOverflowError\n\tat Cart.m1(Cart.java:1)\n"
            + "\tat java.base/java.util.List.of(List.java:1)\n\tat Cart.m5(Cart.java:5)\n".repeat(20);

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        java.lang.StackOverflowError                                             | overflows the stack
        a.Wrapper: no~Caused by: java.lang.StackOverflowError                    | overflows the stack
        a.Failures: 1 failure~\tSuppressed: java.lang.StackOverflowError          | overflows the stack
        java.lang.OutOfMemoryError: Java heap space                              | runs out of memory
        org.junit.runners.model.TestTimedOutException: test timed out after 1 s  | times out
        java.util.concurrent.TimeoutException: runs() timed out after 1 second   | times out
        org.opentest4j.AssertionFailedError: execution timed out after 10 ms     | times out
        org.testng.internal.thread.ThreadTimeoutException: Method A.runs()       | times out
        java.net.SocketTimeoutException: Read timed out                          |
        java.lang.AssertionError: Expected exception: java.lang.StackOverflowError |
        java.lang.NoSuchMethodError: Cart.m0                                     |
        """)
    void tellsARunawayFromAnOrdinaryFailure(String message, String problem) throws Exception {
        assertThat(failed("a=1", message.replace('~', '\n')).stream()
                        .map(RunawayTest::problem)
                        .findFirst())
                .isEqualTo(Optional.ofNullable(problem));
    }

    @Test
    void namesTheMethodOfTheMainCodeThatRecurses() throws Exception {
        assertThat(failed("a=1", OVERFLOW))
                .containsExactly(new RunawayTest("A.runs", "overflows the stack", Optional.of("Cart.m5")));
    }

    @Test
    void listsTheInvocationsOfATestUnderOneName() throws Exception {
        CountedSuites base = count("a=1");

        assertThat(new Runaways(SavedSuites.of(base, DataMappings.NONE), Set.of())
                        .failedIn(run(base, "A", "runs(int)[2]", OVERFLOW, Map.of())))
                .containsExactly(Map.entry(
                        new ReportedTest("", "A", "runs"),
                        new RunawayTest("A.runs", "overflows the stack", Optional.empty())));
    }

    @ParameterizedTest
    @CsvSource({"a=1 fails", "a=1 overflows"})
    void ignoresATestThatDidNotEndWellAtTheBase(String base) throws Exception {
        assertThat(failed(base, OVERFLOW)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"at A.runs(A.java:3), A.runs", "at A.setUp(A.java:2), an edited test"})
    void findsTheTestThatWasRunningInAStoppedJvm(String frame, String name) throws Exception {
        CountedSuites base = count("a=1");
        BuildResult run = run(base, "", "", frame, Map.of("", new BuildResult.Failure("killed", true)));

        assertThat(new Runaways(SavedSuites.of(base, DataMappings.NONE), Set.of())
                        .stoppedIn(run)
                        .values())
                .containsExactly(new RunawayTest(name, "never ends", Optional.empty()));
    }

    @Test
    void theReportSaysItFirstAndHasNoVerdict() throws Exception {
        Result passed =
                new ScriptedBuilds(folder, Map.of("change", "m0", "base", "a=1k m0=50", "now", "a=1k m0=50")).compare();

        List<RunawayTest> runaways = failed("a=1", OVERFLOW);
        Draft draft = Draft.of(passed).mapGaps(gaps -> gaps.withRunawayTests(runaways));

        Result report = ReportDocument.read(
                        ReportDocument.of(draft.finishCheck(false)).json())
                .result();

        assertThat(report.exitCode()).isEqualTo(4);
        assertThat(TerminalReport.render(report, false))
                .startsWith("No verdict: an old test now overflows the stack")
                .contains("A.runs", "Cart.m5 keeps calling itself");
        assertThat(MarkdownReport.render(report).lines().findFirst().orElseThrow())
                .endsWith("No verdict: an old test now overflows the stack");
    }

    private List<RunawayTest> failed(String atBase, String message) throws Exception {
        CountedSuites base = count(atBase);
        return List.copyOf(new Runaways(SavedSuites.of(base, DataMappings.NONE), Set.of("Cart"))
                .failedIn(run(base, "A", "runs", message, Map.of()))
                .values());
    }

    private static BuildResult run(
            CountedSuites base, String type, String name, String message, Map<String, BuildResult.Failure> failures) {
        BuildResult first = base.build();
        // only a stopped JVM has an outcome without a class
        Outcome outcome = new Outcome(
                first.modules().get(0).folder(), type, name, BuildResult.Status.FAILED, message, type.isEmpty());
        return new BuildResult(
                first.modules(),
                List.of(),
                new TestReports(List.of(outcome), Map.of()),
                failures,
                first.adjustments(),
                first.log());
    }

    private CountedSuites count(String test) throws Exception {
        return new ScriptedBuilds(folder, Map.of("base", test + "; b=1")).counted(ScriptedBuilds.BASE);
    }
}
