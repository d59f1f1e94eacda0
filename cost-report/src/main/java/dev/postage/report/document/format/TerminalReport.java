package dev.postage.report.document.format;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Page;
import dev.postage.report.document.section.HistorySection;
import dev.postage.report.document.section.RenewalSection;
import dev.postage.report.document.section.ReportSections;
import dev.postage.report.document.section.Verbosity;
import dev.postage.report.verdict.BaselineUpdate;
import java.util.List;

/**
 * Renders reports for a terminal. Every result ends with a line feed. The parameter {@code coloured} turns on ANSI colours
 * and changes nothing else.
 */
public final class TerminalReport {
    private TerminalReport() {}

    /** The cost table, the findings, and a summary as the last line. */
    public static String render(ReportDocument report, boolean coloured) {
        return render(report, coloured, Verbosity.BRIEF);
    }

    /** The same, with as much detail as asked for. */
    public static String render(ReportDocument report, boolean coloured, Verbosity verbosity) {
        Page page = ReportSections.forTerminal(report, verbosity);
        String summary = page.summary() + " (exit code " + page.exitCode() + ")";
        return new TerminalWriter(coloured)
                .write(page.sections())
                .write(new Content().gap().items(page.tone(), List.of(summary)))
                .text();
    }

    /** One row for each release of a library; the releases are the scenarios of the document. */
    public static String history(String library, ReportDocument releases, boolean coloured) {
        return new TerminalWriter(coloured)
                .write(List.of(HistorySection.of(library, releases)))
                .text();
    }

    /** The numbers of a baseline before and after it is saved again, set off by blank lines. */
    public static String renewal(String baseline, List<BaselineUpdate> scenarios, boolean coloured) {
        return "\n"
                + new TerminalWriter(coloured)
                        .write(List.of(RenewalSection.of(baseline, scenarios)))
                        .text() + "\n";
    }
}
