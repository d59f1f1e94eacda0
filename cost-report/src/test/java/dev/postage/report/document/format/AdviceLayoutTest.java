package dev.postage.report.document.format;

import static dev.postage.report.sample.SampleLines.tariff;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.lines.LineCost;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Advice stays within the width of a terminal. */
final class AdviceLayoutTest {
    private static final String REMEDY = "Use one query or batch for all rows.";

    @Test
    void shortAdviceTakesOneLine() throws Exception {
        assertThat(render("runs SQL")).contains("Runs SQL. " + REMEDY);
    }

    @Test
    void theRemedyForALongProblemGetsItsOwnLine() throws Exception {
        String text = render("runs SQL in the loop around AbstractBatchOperation.java:224, 12 times per message");

        assertThat(text.lines()).allMatch(line -> line.length() <= Screen.COLUMNS);
        assertThat(text).containsSubsequence("12 times per message.\n", REMEDY);
    }

    private static String render(String problem) throws Exception {
        Judged judged = tariff().alone("objects<=1000");
        LineCost line = report(judged)
                .measured()
                .get(0)
                .sourceLines()
                .orElseThrow()
                .costliest()
                .get(0);
        Waste waste = new Waste("call-in-loop", line.with(problem, line.counts(), Optional.empty()), REMEDY);
        return TerminalReport.withLines(
                report(judged.withLines(judged.cost().lines().withWaste(List.of(waste)))), false, false);
    }

    private static ReportDocument report(Judged judged) {
        return ReportDocument.of(new Report(List.of(judged), false));
    }
}
