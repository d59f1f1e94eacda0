package dev.postage.report.document.section;

import dev.postage.report.document.Judgement;
import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.TestSuite;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.UncheckedLimits;
import dev.postage.report.document.text.VerdictFormatter;
import dev.postage.report.runs.Fingerprint;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The overall result of a report, for its headline and its last line. */
final class ReportSummary {
    private static final String NOT_CHECKED = "not checked";
    private static final String UNDECIDED = "undecided";
    private static final String FAILED = "failed";

    /** The order in which the summary counts scenarios. */
    private static final List<String> CATEGORIES = List.of(
            category(Word.PASS),
            NOT_CHECKED,
            category(Word.IMPROVED),
            category(Word.BREACH),
            UNDECIDED,
            category(Word.NOT_EXACT),
            category(Word.NOT_COMPARABLE),
            category(Word.NO_BASELINE),
            FAILED);

    private ReportSummary() {}

    static String headline(ReportDocument report) {
        return switch (report.outcome()) {
            case WITHIN_LIMITS ->
                report.scenarios().isEmpty() && report.suites().isEmpty()
                        ? "Nothing was measured"
                        : anyUnchecked(report) ? "Some costs were not checked" : "All limits are met";
            case LIMIT_BREACHED ->
                report.suites().isEmpty() ? "A message costs more than its limit" : "A limit is broken";
            case NOT_COMPARABLE -> "Some costs could not be checked";
            case IMPROVED -> "Messages cost less than before";
            default -> "Not everything could be measured";
        };
    }

    static Tone tone(ReportDocument report) {
        return switch (report.outcome()) {
            case WITHIN_LIMITS -> anyUnchecked(report) ? Tone.WARNING : Tone.GOOD;
            case IMPROVED -> anyUnchecked(report) ? Tone.WARNING : Tone.IMPROVED;
            case NOT_COMPARABLE -> Tone.WARNING;
            default -> Tone.BAD;
        };
    }

    private static boolean anyUnchecked(ReportDocument report) {
        return UncheckedLimits.any(report)
                || report.suites().stream()
                        .anyMatch(suite -> SuiteSummary.unchecked(suite) > 0
                                || suite.notCompared().isPresent());
    }

    /** For example {@code 3 scenarios: 2 within limits, 1 failed; 80 tests and listeners: within limits}. */
    static String verdictCounts(ReportDocument report) {
        Stream<String> scenarios = report.hasOnlySuites() ? Stream.empty() : Stream.of(scenarioCounts(report));
        return Stream.concat(
                        scenarios,
                        Stream.of(report.suites())
                                .filter(suites -> !suites.isEmpty())
                                .map(SuiteSummary::of))
                .collect(Collectors.joining("; "));
    }

    private static String scenarioCounts(ReportDocument report) {
        if (ReportSections.comparesCommits(report)) {
            return PlainText.counted(report.failed().size(), "test") + " failed";
        }
        Map<String, Long> counts = report.scenarios().stream()
                .collect(Collectors.groupingBy(ReportSummary::category, Collectors.counting()));
        String parts = CATEGORIES.stream()
                .filter(counts::containsKey)
                .map(category -> Numbers.whole(counts.get(category)) + " " + category)
                .collect(Collectors.joining(", "));
        return PlainText.counted(report.scenarios().size(), "scenario") + ": "
                + (parts.isEmpty() ? "nothing measured" : parts);
    }

    /** What a reader wants to know before any number. */
    static List<String> conditions(ReportDocument report) {
        Stream<String> java = Stream.concat(
                        Stream.of(report.fingerprint()),
                        report.suites().stream().map(TestSuite::conditions))
                .flatMap(conditions -> Stream.ofNullable(conditions.get(Fingerprint.JAVA_VERSION)))
                .map(version -> "Java " + version);
        Stream<String> baselines = Stream.concat(
                        report.measured().stream()
                                .flatMap(measured -> measured.judgement().baseline().stream())
                                .map(Judgement.Earlier::name),
                        report.suites().stream()
                                .flatMap(suite -> suite.baseline().stream())
                                .map(TestSuite.Comparison::name))
                .map(name -> "compared with baseline " + name);
        return Stream.concat(java, baselines).distinct().toList();
    }

    private static String category(ReportDocument.Entry entry) {
        if (!(entry instanceof Measured measured)) {
            return FAILED;
        }
        if (UncheckedLimits.nothingChecked(measured)) {
            return NOT_CHECKED;
        }
        return VerdictFormatter.isUndecided(measured) ? UNDECIDED : category(measured.verdict());
    }

    private static String category(Word verdict) {
        return switch (verdict) {
            case PASS -> "within limits";
            case IMPROVED -> "improved";
            case BREACH -> "over a limit";
            case NO_BASELINE -> "without baseline";
            case NOT_COMPARABLE -> "not comparable";
            case NOT_EXACT -> "not exact";
        };
    }
}
