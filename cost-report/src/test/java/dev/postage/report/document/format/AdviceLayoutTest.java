package dev.postage.report.document.format;

import static dev.postage.report.sample.SampleLines.tariff;
import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.text.LineBreaks;
import dev.postage.report.result.Result;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.SourceVersion;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

/** The expensive lines and their advice fit a terminal, and survive being saved. */
final class AdviceLayoutTest {
    private static final String REMEDY = "Use one query or batch for all rows.";

    @Test
    void shortAdviceTakesOneLine() throws Exception {
        assertThat(render("runs SQL")).contains("Runs SQL. " + REMEDY);
    }

    @ParameterizedTest
    @CsvSource({"false, Tariff.java:42, Tariff.java:41", "true, Tariff.java:41, Tariff.java:42"})
    void adviceLeadsUnlessItNeedsEqualMessages(boolean needsEqualMessages, String first, String second)
            throws Exception {
        Judged judged = tariff().line(42, "java.lang.String#format", 5_000, 9).alone("objects<=1000");
        LineCost cheaper = report(judged)
                .measured()
                .get(0)
                .sourceLines()
                .orElseThrow()
                .costliest()
                .get(1);
        LineCost saving = cheaper.with("repeats a call", cheaper.counts().map(value -> 3 * value));
        Waste waste = new Waste("repeated-work", saving, REMEDY, needsEqualMessages);
        Result report = report(judged.withLines(judged.cost().lines().withWaste(List.of(waste))));

        assertThat(TerminalReport.withLines(report, Metric.INSTRUCTIONS, false, false, TerminalReport.HINT))
                .containsSubsequence(first, second);
    }

    @Test
    void theRemedyForALongProblemGetsItsOwnLine() throws Exception {
        String text = render("runs SQL in the loop around AbstractBatchOperation.java:224, 12 times per message");

        assertThat(text.lines()).allMatch(line -> line.length() <= LineBreaks.COLUMNS);
        assertThat(text).containsSubsequence("12 times per message.\n", REMEDY);
    }

    @Test
    void aDozenScenariosFitOnOneScreenBelowTheTableThatWasPrintedFirst() throws Exception {
        List<ScenarioResult> rows = new ArrayList<>();
        List<ScenarioResult> withoutLines = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            Judged row = Judge.withoutBaseline().judge(tariff().cost("row" + i, program -> program), List.of());
            rows.add(i == 11 ? advised(row, "runs SQL") : row);
            withoutLines.add(row.withLines(LineCosts.NONE));
        }

        String table = TerminalReport.preview(Result.of(new Report(withoutLines, false)), false);
        String text = TerminalReport.withLines(
                Result.of(new Report(rows, false)), Metric.INSTRUCTIONS, false, false, TerminalReport.HINT);

        assertThat(table).contains("row11");
        assertThat(text).startsWith(table).contains(REMEDY, "more lines; add --verbose");
        assertThat(text.lines()).hasSizeBetween(34, 35);
    }

    @Test
    void aFailureKeepsTheLinesThatWereAskedFor() throws Exception {
        assertThat(TerminalReport.withLines(
                        report(advised(tariff().alone("objects<=1"), "runs SQL")),
                        Metric.INSTRUCTIONS,
                        false,
                        false,
                        TerminalReport.HINT))
                .containsSubsequence("objects<=1", REMEDY, "exit code 3");
    }

    @Test
    void adviceIsSavedAsTheSchemaDescribes() throws Exception {
        String json = ReportDocument.of(report(advised(tariff().alone("objects<=1000"), "runs SQL")))
                .json();

        assertThat(ReportDocument.of(ReportDocument.read(json).result()).json())
                .isEqualTo(json)
                .contains("call-in-loop");
        try (InputStream schema = getClass().getResourceAsStream("/dev/postage/report/postage-report-1.schema.json")) {
            assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                            .getSchema(schema)
                            .validate(new ObjectMapper().readTree(json)))
                    .isEmpty();
        }
    }

    @Test
    void thePageAdvisesAtALoopAndAtTheLineThatItRepeats() throws Exception {
        Judged judged =
                tariff().line(42, "java.sql.Statement#execute", 5_000, 9).alone("objects<=1000");
        LineCosts lines = judged.cost().lines().withSources((type, file) -> SourceVersion.unknown("It is gone."));
        LineCost query = lines.lines().get(1).place();
        Waste waste = new Waste(
                "call-in-loop",
                lines.lines().get(0).place().with("runs SQL", query.counts(), Optional.of(query)),
                REMEDY);

        assertThat(HtmlReport.render(
                                report(judged.withLines(lines.withWaste(List.of(waste)))), List.of(), Optional.empty())
                        .replace("<wbr>", ""))
                .containsSubsequence("Advice", REMEDY, "repeats Tariff.java:42", REMEDY, REMEDY);
    }

    private static String render(String problem) throws Exception {
        return TerminalReport.withLines(
                report(advised(tariff().alone("objects<=1000"), problem)),
                Metric.INSTRUCTIONS,
                false,
                false,
                TerminalReport.HINT);
    }

    private static Judged advised(Judged judged, String problem) {
        LineCost line = report(judged)
                .measured()
                .get(0)
                .sourceLines()
                .orElseThrow()
                .costliest()
                .get(0);
        Waste waste = new Waste("call-in-loop", line.with(problem, line.counts(), Optional.empty()), REMEDY);
        return judged.withLines(judged.cost().lines().withWaste(List.of(waste)));
    }

    private static Result report(Judged judged) {
        return Result.of(new Report(List.of(judged), false));
    }
}
