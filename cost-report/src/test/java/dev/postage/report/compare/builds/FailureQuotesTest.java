package dev.postage.report.compare.builds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.compare.builds.BuildResult.Failure;
import dev.postage.report.compare.builds.BuildResult.Outcome;
import dev.postage.report.compare.builds.BuildResult.Status;
import dev.postage.report.console.Steps;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FailureQuotesTest {
    private final List<String> shown = new ArrayList<>();
    private final FailureQuotes quotes = new FailureQuotes(new Steps() {
        @Override
        public void step(String description) {}

        @Override
        public void detail(String text) {}

        @Override
        public void quote(String heading, String text) {
            shown.add(heading + " " + text);
        }
    });

    private static Outcome failed(String name, String message) {
        return new Outcome(Path.of(""), "TillTest", name, Status.FAILED, message);
    }

    private static BuildResult result(List<Outcome> tests, Map<String, Failure> failures) {
        return new BuildResult(List.of(), List.of(), new TestReports(tests, Map.of()), failures, null, null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            java.lang.AssertionError: cannot log in with tulip | java.lang.AssertionError
            shop.Till$Refused                                  | shop.Till$Refused
            tulip: wrong password                              | an error
            db.password=tulip                                  | an error
            ''                                                 | an error
            """)
    void aReportGetsOnlyTheClassOfATestsException(String message, String expected) {
        assertThat(failed("adds", message).description()).isEqualTo(expected + "; see its message in the log");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lib/Till.java:[3,16] cannot find symbol tulip   | 'it has an error at lib/Till.java:3; '
            lib/Till.java:3: error: tulip                   | 'it has an error at lib/Till.java:3; '
            e: lib/Till.kt:3:9 Unresolved reference tulip   | 'it has an error at lib/Till.kt:3; '
            sql-plugin:3.0:execute (load) on project: tulip | 'sql-plugin failed; '
            java.lang.OutOfMemoryError: tulip               | 'it reported java.lang.OutOfMemoryError; '
            cannot log in with tulip                        | ''
            """)
    void aReportGetsOnlyTheNamesInABuildsError(String output, String expected) {
        assertThat(new Failure(output, false).reason()).isEqualTo(expected + "see its output in the log");
    }

    @Test
    void theTerminalGetsEachMessageOnce() {
        BuildResult run = result(
                List.of(failed("adds", "a.Refused:\n tulip\nmore")), Map.of("lib", new Failure("no symbol", false)));

        quotes.show("main", run, /* withTests= */ false);
        assertThat(shown).containsExactly("The build of lib in main failed: no symbol");

        quotes.show("main", run, /* withTests= */ true);
        assertThat(shown).hasSize(2).endsWith("TillTest.adds failed in main: a.Refused: tulip");
    }

    @Test
    void manyFailuresDoNotBuryTheReport() {
        List<Outcome> tests = IntStream.range(0, 50)
                .mapToObj(i -> failed("adds" + i, "wrong"))
                .toList();

        quotes.show("main", result(tests, Map.of()), /* withTests= */ true);

        assertThat(shown).hasSize(10);
    }
}
