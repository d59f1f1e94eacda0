package dev.postage.report.render;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.markdown.MarkdownReport;
import dev.postage.report.render.terminal.TerminalReport;
import dev.postage.report.sample.SampleReports;
import dev.postage.report.verdict.Report;
import org.junit.jupiter.api.Test;

final class RenderedReportTest {
    @Test
    void aJudgedReportIsShownAsItsDocumentIs() throws Exception {
        Report report = SampleReports.breaches();
        ReportDocument document = ReportDocument.of(report);
        assertThat(TerminalReport.render(report, false)).isEqualTo(TerminalReport.render(document, false));
        assertThat(MarkdownReport.render(report)).isEqualTo(MarkdownReport.render(document));
    }
}
