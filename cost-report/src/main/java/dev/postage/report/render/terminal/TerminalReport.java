package dev.postage.report.render.terminal;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.verdict.Report;

/** A report as text for a terminal. */
public final class TerminalReport {
    private TerminalReport() {}

    /**
     * Renders the table, the surcharges, the findings and one summary line; ends with a line feed.
     *
     * @param report what to show
     * @param coloured whether to use ANSI colours; the text is the same without them
     */
    public static String render(ReportDocument report, boolean coloured) {
        Page page = new Page(coloured);
        UpgradeRows.jars(report, page);
        CostTable.print(report, page);
        Notes.print(report, page);
        UpgradeRows.figures(report, page);
        ChangeRows.print(report, page);
        Breaches.print(report, page);
        Doubts.print(report, page);
        UpgradeRows.shrunk(report, page);
        UpgradeRows.notes(report, page);
        Summary.print(report, page);
        return page.text();
    }

    /** The same of what was measured and judged. */
    public static String render(Report report, boolean coloured) {
        return render(ReportDocument.of(report), coloured);
    }
}
