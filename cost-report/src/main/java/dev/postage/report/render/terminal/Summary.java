package dev.postage.report.render.terminal;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.SummaryWords;
import dev.postage.report.render.text.UncheckedLimits;
import dev.postage.report.verdict.ExitCode;

/** The last line. */
final class Summary {
    private Summary() {}

    static void print(ReportDocument report, Page page) {
        page.blank();
        boolean unchecked = report.outcome() == ExitCode.WITHIN_LIMITS && UncheckedLimits.any(report);
        page.line(
                unchecked ? Style.DOUBTFUL : style(report.outcome()),
                SummaryWords.of(report) + " (exit code " + report.exitCode() + ")");
    }

    private static Style style(ExitCode code) {
        return switch (code) {
            case WITHIN_LIMITS -> Style.GOOD;
            case IMPROVED -> Style.BETTER;
            case NOT_COMPARABLE -> Style.DOUBTFUL;
            default -> Style.BAD;
        };
    }
}
