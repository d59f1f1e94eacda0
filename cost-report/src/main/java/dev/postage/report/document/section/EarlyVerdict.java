package dev.postage.report.document.section;

import dev.postage.report.document.ChangedMethod;
import dev.postage.report.document.HotMethod;
import dev.postage.report.document.Judgement;
import dev.postage.report.document.QueryFinding;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.section.comparison.HotSections;
import dev.postage.report.document.section.comparison.QuerySections;
import dev.postage.report.document.text.CauseFormatter;
import dev.postage.report.document.text.ChangedMethodWords;
import dev.postage.report.document.text.Headline;
import dev.postage.report.verdict.ExitCode;
import java.util.List;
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
        Stream<String> methods = ChangedMethod.in(report).stream()
                .filter(ChangedMethod::fails)
                .map(ChangedMethodWords::new)
                .flatMap(words -> words.doubling().map(text -> words.name() + text).stream());
        Stream<String> scenarios = report.measured().stream()
                .filter(measured -> measured.verdict() == Judgement.Word.BREACH)
                .map(measured -> measured.name() + ": " + Headline.of(measured));
        Stream<String> failed = report.failed().stream().map(failure -> failure.name() + ": " + failure.failure());
        Stream<String> queries = QueryFinding.in(report).stream()
                .filter(QueryFinding::fails)
                .map(query -> QuerySections.sentences(query.waste()).get(0));
        Stream<String> hot =
                HotMethod.in(report).stream().filter(HotMethod::fails).map(HotSections::summary);
        return Stream.of(hot, queries, causes, methods, scenarios, failed)
                .flatMap(sentences -> sentences)
                .toList();
    }
}
