package dev.postage.report.compare.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.measure.suite.SuiteGate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripted test {@code b} stands for a static JUnit 3 test, and breaks a fixed limit. */
final class JUnit3RowsTest {
    private static final Optional<String> MAIN = Optional.of("main");

    @TempDir
    Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            a new baseline judges it,           a=10,       10, 2
            an older one ignores it,            a=10,       9,  1
            unless the user has named the test, a=10; b=10, 9,  2
            """)
    void aSavedBaselineKeepsItsRows(String story, String base, int version, int rows) throws Exception {
        SuiteGate gate = new SuiteGate(folder, List.of("*:instructions<=100"), MAIN, MAIN, Optional.empty());
        Path file = gate.save(suite(base)).orElseThrow();
        Files.writeString(file, Files.readString(file).replace("version 10", "version " + version));

        assertThat(gate.judge(suite("a=10; b=9k")).tests()).as(story).hasSize(rows);
    }

    private SuiteCost suite(String tests) throws Exception {
        SuiteCost suite = new ScriptedBuilds(folder, Map.of("now", tests))
                .counter(ScriptedBuilds.NOW)
                .count()
                .suites()
                .get("");
        return suite.withTests(suite.tests().stream()
                .map(row -> row.method().className().equals("B") ? asStatic(row) : row)
                .toList());
    }

    private static TestCost asStatic(TestCost row) {
        return row.namedLike(
                new TestCost(row.method(), "runTest runs", 0, row.first(), row.later(), row.details(), row.row()));
    }
}
