package dev.postage.report.render.text;

import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** What a reader of broken limits asks next. */
public final class BreachWords {
    private BreachWords() {}

    /** Where limits come from that nobody set, and how to see callers, a line each; none where no verdict is a breach. */
    public static List<String> notes(ReportDocument report) {
        List<Measured> breaches = report.measured().stream()
                .filter(measured -> measured.verdict() == Word.BREACH)
                .toList();
        List<String> notes = new ArrayList<>();
        if (breaches.stream()
                .anyMatch(
                        measured -> LimitFormatter.defaults(measured.judgement().limits(Outcome.BROKEN)) > 0)) {
            notes.add(defaults());
        }
        breaches.stream().map(measured -> callers(report, measured)).distinct().forEach(notes::add);
        return notes;
    }

    private static String defaults() {
        return "Against a baseline, "
                + Limit.builtIn().stream().map(LimitFormatter::limit).collect(Collectors.joining(" and "))
                + " apply by default; a limit of yours in % replaces that of its metric.";
    }

    private static String callers(ReportDocument report, Measured measured) {
        if (report.upgrade().isPresent()) {
            // the command line prints the command, which only it knows
            return "A flame graph of the change shows who calls the methods that grew.";
        }
        if (measured.before().isEmpty()) {
            return "To see who calls what: postage flame, with the same scenario or program.";
        }
        String baseline = measured.judgement().baselineName();
        return "To see who calls what grew: postage flame ... --save-baseline " + baseline
                + " on the earlier code, then postage flame ... --baseline " + baseline + " on this.";
    }
}
