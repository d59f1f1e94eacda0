package dev.postage.report.render.table;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.Phase;
import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.BreachWords;
import dev.postage.report.render.text.CheckNumbers;
import dev.postage.report.render.text.ClockWords;
import dev.postage.report.render.text.ExactnessWords;
import dev.postage.report.render.text.HandoverWords;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.render.text.UncheckedLimits;
import dev.postage.report.render.text.UnitWords;
import dev.postage.report.verdict.LimitCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A report on one test, as the message of its failure or the line that it prints. */
public final class TestText {
    private TestText() {}

    /** Each broken limit in a sentence, what a message costs, then what is behind it; ends with a line feed. */
    public static String render(ReportDocument report) {
        List<String> notes = new ArrayList<>();
        report.measured().forEach(measured -> notes.addAll(HandoverWords.ofTest(report, measured)));
        report.measured().forEach(measured -> ExactnessWords.variesIn(measured).ifPresent(notes::add));
        report.measured().forEach(measured -> ExactnessWords.windows(measured).ifPresent(notes::add));
        notes.addAll(ClockWords.dates(report));
        notes.addAll(ClockWords.warnings(report, measured -> "-Dpostage.cost=renew"));
        if (report.measured().stream().anyMatch(measured -> measured.verdict() == Word.BREACH)) {
            notes.add(
                    "If it is meant to cost that: -Dpostage.cost=renew records it anew, and a limit that is a number is"
                            + " yours to raise.");
        }
        return render(report, notes);
    }

    /** The same of a scenario that a command has measured, with the next steps of the command line. */
    public static String ofScenario(ReportDocument report) {
        return render(
                report,
                Stream.of(
                                HandoverWords.notes(report),
                                ClockWords.dates(report),
                                ClockWords.warnings(report),
                                ExactnessWords.varies(report).stream().toList(),
                                BreachWords.notes(report))
                        .flatMap(List::stream)
                        .toList());
    }

    private static String render(ReportDocument report, List<String> notes) {
        Page page = new Page(false);
        for (Measured measured : report.measured()) {
            List<LimitCheck> broken = measured.judgement().limits(LimitCheck.Outcome.BROKEN);
            // a limit of the test and a default may allow the same
            broken.stream().map(TestText::sentence).distinct().forEach(page::line);
            page.line(line(measured));
            if (measured.verdict() == Word.BREACH) {
                MethodRows.print(measured, page);
            }
        }
        notes.forEach(note -> page.line("  " + note));
        UncheckedLimits.notes(report).forEach(note -> page.line("  " + note));
        UnitWords.uncountedCalls(report).forEach(note -> page.line("  " + note));
        if (report.measured().stream().anyMatch(measured -> measured.verdict() == Word.NO_BASELINE)) {
            page.line(
                    "No baseline to compare with. Run the test on your own machine and commit the file that it writes to"
                            + " src/test/postage, or record it here with -Dpostage.cost=record.");
        } else {
            Doubts.print(report, page);
        }
        return page.text();
    }

    private static String sentence(LimitCheck check) {
        CheckNumbers numbers = CheckNumbers.of(check);
        String earlier = numbers.before().equals("-") ? "" : ", " + numbers.before() + " recorded";
        return numbers.now() + " " + named(check.limit().measure().metric())
                + (check.limit().measure().phase() == Phase.STEADY ? " per message" : " in a whole run")
                + " found, at most " + numbers.allowed() + " expected" + earlier;
    }

    private static String line(Measured measured) {
        return measured.name() + ": "
                + Stream.of(Metric.values())
                        .map(metric -> Numbers.perMessage(measured.steady().of(metric)) + " " + named(metric))
                        .collect(Collectors.joining(", "))
                + " per message (" + ExactnessWords.word(measured) + ")";
    }

    /** As the annotation calls it. */
    private static String named(Metric metric) {
        return metric == Metric.BLOCKS ? "objects" : metric.label();
    }
}
