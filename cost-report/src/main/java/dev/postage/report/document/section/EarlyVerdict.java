package dev.postage.report.document.section;

import dev.postage.report.document.Finding;
import dev.postage.report.document.Judgement;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.section.comparison.FindingView;
import dev.postage.report.document.text.CauseFormatter;
import dev.postage.report.document.text.Headline;
import dev.postage.report.verdict.ExitCode;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The gist of an unfinished report. The results must be escaped before they are printed. */
public final class EarlyVerdict {
    private EarlyVerdict() {}

    /** The same counts as in the last line of a report. */
    public static String summary(ReportDocument report) {
        return ReportSummary.verdictCounts(report);
    }

    /** One sentence for each thing that fails the report. */
    public static List<String> findings(ReportDocument report) {
        CauseFormatter formatter = new CauseFormatter(report.suites());
        Stream<String> causes = report.suites().stream()
                .filter(suite -> suite.outcome() == ExitCode.LIMIT_BREACHED)
                .flatMap(suite -> suite.causes().stream())
                .map(cause -> CauseFormatter.name(cause.code()) + formatter.afterName(cause));
        Stream<String> scenarios = report.measured().stream()
                .filter(measured -> measured.verdict() == Judgement.Word.BREACH)
                .map(measured -> measured.name() + ": " + Headline.of(measured));
        Stream<String> failed = report.failed().stream().map(failure -> failure.name() + ": " + failure.failure());
        return Stream.of(
                        gists(report, Predicate.not(Finding::followsRows)),
                        causes,
                        gists(report, Finding::followsRows),
                        scenarios,
                        failed)
                .flatMap(sentences -> sentences)
                .toList();
    }

    private static Stream<String> gists(ReportDocument report, Predicate<Finding> chosen) {
        return FindingView.of(report, chosen).stream()
                .flatMap(FindingView::failures)
                .map(FindingView.Failure::gist);
    }
}
