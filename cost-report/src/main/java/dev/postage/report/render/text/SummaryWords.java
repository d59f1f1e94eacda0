package dev.postage.report.render.text;

import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.ReportDocument;
import java.util.ArrayList;
import java.util.List;

/** What became of all scenarios, in one line. */
public final class SummaryWords {
    private SummaryWords() {}

    /** How many scenarios there are, and how many have each verdict: {@code 3 scenarios: 2 within limits, 1 failed}. */
    public static String of(ReportDocument report) {
        return PlainText.counted(report.scenarios().size(), "scenario") + ": " + String.join(", ", parts(report));
    }

    private static List<String> parts(ReportDocument report) {
        List<String> parts = new ArrayList<>();
        long unchecked = report.measured().stream()
                .filter(UncheckedLimits::nothingChecked)
                .count();
        add(parts, count(report, Word.PASS) - unchecked, "within limits");
        add(parts, unchecked, "not checked");
        add(parts, count(report, Word.IMPROVED), "improved");
        add(parts, count(report, Word.BREACH), "over a limit");
        long undecided = report.measured().stream()
                .filter(VerdictFormatter::isUndecided)
                .filter(measured -> measured.verdict() == Word.NOT_EXACT)
                .count();
        add(parts, undecided, "undecided");
        add(parts, count(report, Word.NOT_EXACT) - undecided, "not exact");
        add(parts, count(report, Word.NOT_COMPARABLE), "not comparable");
        add(parts, count(report, Word.NO_BASELINE), "without baseline");
        add(parts, report.failed().size(), "failed");
        return parts.isEmpty() ? List.of("nothing measured") : parts;
    }

    private static void add(List<String> parts, long count, String what) {
        if (count > 0) {
            parts.add(Numbers.whole(count) + " " + what);
        }
    }

    private static long count(ReportDocument report, Word verdict) {
        return report.measured().stream()
                .filter(measured -> measured.verdict() == verdict)
                .count();
    }
}
