package dev.postage.report.render.section;

import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.layout.Tone;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.render.text.PlainText;
import dev.postage.report.render.text.UncheckedLimits;
import dev.postage.report.render.text.VerdictFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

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
                report.scenarios().isEmpty()
                        ? "Nothing was measured"
                        : UncheckedLimits.any(report) ? "Some costs were not checked" : "Every limit holds";
            case LIMIT_BREACHED -> "A message costs more than it may";
            case NOT_COMPARABLE -> "Some numbers cannot be judged";
            case IMPROVED -> "Messages cost less than before";
            default -> "Not everything could be measured";
        };
    }

    static Tone tone(ReportDocument report) {
        return switch (report.outcome()) {
            case WITHIN_LIMITS -> UncheckedLimits.any(report) ? Tone.WARNING : Tone.GOOD;
            case IMPROVED -> UncheckedLimits.any(report) ? Tone.WARNING : Tone.IMPROVED;
            case NOT_COMPARABLE -> Tone.WARNING;
            default -> Tone.BAD;
        };
    }

    /** For example {@code 3 scenarios: 2 within limits, 1 failed}. */
    static String verdictCounts(ReportDocument report) {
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
        List<String> conditions = new ArrayList<>();
        Optional.ofNullable(report.fingerprint().get("java.runtime.version"))
                .ifPresent(java -> conditions.add("Java " + java));
        report.measured().stream()
                .flatMap(measured -> measured.judgement().baseline().stream())
                .map(baseline -> "compared with baseline " + baseline.name())
                .distinct()
                .forEach(conditions::add);
        return conditions;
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
