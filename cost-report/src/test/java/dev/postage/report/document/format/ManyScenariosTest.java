package dev.postage.report.document.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Metric;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.result.Result;
import dev.postage.report.runs.RunException;
import dev.postage.report.sample.Printed;
import dev.postage.report.sample.SampleReports;
import dev.postage.report.sample.Samples;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Reports on hundreds of scenarios, and the width of reports that are not cut. */
final class ManyScenariosTest {
    private static final int SIZE = 300;

    @Test
    void cutsAPassingTable() throws Exception {
        Result report = report(number -> 9_000);
        String text = TerminalReport.render(report, false);

        assertThat(text.lines()).as("%s", text).hasSizeLessThanOrEqualTo(35);
        assertThat(text)
                .contains("\nand 280 more scenarios\n", TerminalReport.HINT)
                .endsWith("300 scenarios: 300 pass (exit code 0)\n");
        assertThat(Printed.verbose(report)).contains("scenario299 ").doesNotContain("more scenarios");
    }

    @Test
    void showsTheWorstFailuresAndCountsTheOthers() throws Exception {
        Result report = report(number -> 20_000 + 1_000L * number);
        String text = TerminalReport.render(report, false);

        assertThat(text.lines()).as("%s", text).hasSizeLessThanOrEqualTo(50);
        assertThat(text)
                .containsPattern("^Failed: .* and 299 others break their limits.\n\nscenario299: ")
                .contains("\nand 296 more scenarios\n", "300 fail");
        assertThat(MarkdownReport.render(report))
                .hasSizeLessThan(MarkdownReport.MOST_BYTES)
                .contains("and 295 more scenarios");
    }

    @Test
    void aCutTableKeepsItsWarnings() {
        Table table = Table.ruled();
        IntStream.range(0, 9)
                .forEach(row -> table.row().add(Cell.text("row" + row).in(row == 7 ? Tone.WARNING : Tone.GOOD)));

        assertThat(table.worstRows(3).rows())
                .map(row -> row.cells().get(0).text().plain())
                .containsExactly("row0", "row1", "row7");
    }

    @Test
    void aWideRowContinuesInItsColumns() {
        Table table = Table.light();
        table.row().text("name".repeat(29)).numbers("1,000", "5");
        table.row().text("short").numbers("7", "20");

        assertThat(new TerminalWriter(false)
                        .write(new Content().add(table))
                        .text()
                        .lines())
                .containsExactly("name".repeat(29), " ".repeat(111) + "1,000   5", "short" + " ".repeat(110) + "7  20");
    }

    @Test
    void noSampleIsTooWideEvenWithAllDetails() throws Exception {
        for (Report sample : List.of(
                SampleReports.breaches(),
                SampleReports.builtIn(),
                SampleReports.doubts(),
                SampleReports.open(),
                SampleReports.proofs())) {
            assertThat(TerminalReport.withLines(
                                    Result.of(sample), Metric.INSTRUCTIONS, false, true, TerminalReport.HINT)
                            .lines())
                    .allMatch(line -> line.length() <= 120);
        }
    }

    private static Result report(IntToLongFunction instructions) throws RunException {
        List<Cost> before = new ArrayList<>();
        for (int i = 0; i < SIZE; i++) {
            before.add(Samples.cost("scenario" + i, Samples.consumer(9_000, 40, 2_000)));
        }
        Judge judge = new Judge(Optional.of(BaselineFile.of("main", before)), List.of());
        List<ScenarioResult> results = new ArrayList<>();
        for (int i = 0; i < SIZE; i++) {
            results.add(judge.judge(
                    Samples.cost("scenario" + i, Samples.consumer(instructions.applyAsLong(i), 40, 2_000)), List.of()));
        }
        return Result.of(new Report(results, false));
    }
}
