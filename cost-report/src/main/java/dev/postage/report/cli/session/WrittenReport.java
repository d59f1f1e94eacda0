package dev.postage.report.cli.session;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.verdict.Report;

/**
 * A result after it has been written.
 *
 * @param report the costs and verdicts
 * @param document what was printed, which may also have timings
 */
public record WrittenReport(Report report, ReportDocument document) {}
