package dev.postage.report.compare.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.suite.SuiteCost;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Matches the names that a build reports with the rows {@code A.runs} and {@code B$Inner.runs}. No JVM loaded {@code C}. */
final class ReconciliationTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        the same names                 | A.runs, B$Inner.runs          | ''
        arguments                      | A.runs(int)[1], B$Inner.runs  | ''
        the outer class                | A.runs, B.runs                | ''
        the display name of a method   | A.adds up, B.runs             | ''
        the display name of a class    | The till.runs, B.runs         | ''
        a class that no JVM has loaded | A.runs, B.runs, C.runs, C.two | C
        an unknown framework           | A.runs, B.runs, Spec.holds    | Spec.holds
        an inherited test              | A.runs, B.runs, Sub.runs      | Sub.runs
        """)
    void missesOnlyATestThatNoRowCanBe(String story, String reported, String missing, @TempDir Path folder)
            throws Exception {
        SuiteCost suite = new ScriptedBuilds(folder, Map.of("now", "a=1; b=1 nested; c skipped"))
                .counted(ScriptedBuilds.NOW)
                .suites()
                .get("");
        Set<ReportedTest> passed = Stream.of(reported.split(", ", 0))
                .map(name -> name.split("\\.", 2))
                .map(name -> new ReportedTest("", name[0], name[1]))
                .collect(Collectors.toSet());

        List<ReportedTest> found =
                new Reconciliation("", suite, new TestOutcomes(passed, Set.of(), Set.of(), Map.of())).missing();

        assertThat(found.stream().map(ReportedTest::label).collect(Collectors.joining(", ")))
                .as(story)
                .isEqualTo(missing);
    }
}
