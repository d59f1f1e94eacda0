package dev.postage.report.render.terminal;

import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.BuildWords;
import dev.postage.report.render.text.ClockNotes;
import dev.postage.report.render.text.ColdWords;
import dev.postage.report.render.text.ExactnessFormatter;
import dev.postage.report.render.text.HandoverNotes;
import dev.postage.report.render.text.LimitFormatter;
import dev.postage.report.render.text.PlaceWords;
import dev.postage.report.render.text.SpreadFormatter;
import dev.postage.report.render.text.UncheckedLimits;
import dev.postage.report.render.text.UnitNotes;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.ReplacedLimit;
import java.util.List;

/** What a reader must know of the table above: what the words stand for, which limits did not apply. */
final class Notes {
    private Notes() {}

    static void print(ReportDocument report, Page page) {
        if (report.measured().isEmpty()) {
            return;
        }
        page.blank();
        ExactnessFormatter.meanings(report).forEach(line -> page.line(Style.FAINT, line));
        report.measured()
                .forEach(measured -> SpreadFormatter.notes(measured).forEach(line -> page.line(Style.DOUBTFUL, line)));
        HandoverNotes.notes(report).forEach(line -> page.line(Style.DOUBTFUL, line));
        ClockNotes.dates(report).forEach(line -> page.line(Style.FAINT, line));
        ClockNotes.warnings(report).forEach(line -> page.line(Style.DOUBTFUL, line));
        ColdWords.notes(report).forEach(line -> page.line(Style.DOUBTFUL, line));
        UnitNotes.notes(report).forEach(line -> page.line(Style.DOUBTFUL, line));
        PlaceWords.notes(report).forEach(line -> page.line(Style.DOUBTFUL, line));
        BuildWords.notes(report).forEach(line -> page.line(Style.DOUBTFUL, line));
        UncheckedLimits.notes(report).forEach(line -> page.line(Style.DOUBTFUL, line));
        List<LimitCheck> unchecked = report.measured().stream()
                .filter(measured -> UncheckedLimits.note(measured).isEmpty())
                .flatMap(measured -> measured.judgement().limits(LimitCheck.Outcome.UNCHECKED).stream())
                .filter(check -> !check.undecided())
                .toList();
        if (!unchecked.isEmpty()) {
            page.line(
                    Style.DOUBTFUL,
                    LimitFormatter.counted(unchecked)
                            + " on growth not checked: there is nothing comparable to grow from.");
        }
        report.measured()
                .forEach(measured -> measured.judgement().replacedLimits().stream()
                        .filter(ReplacedLimit::loosened)
                        .forEach(replaced -> page.line(Style.DOUBTFUL, loosened(measured, replaced))));
        SelfChecks.print(report, page);
    }

    private static String loosened(Measured measured, ReplacedLimit replaced) {
        return measured.name() + ": "
                + LimitFormatter.origin(replaced.by().origin()) + " loosens "
                + LimitFormatter.limit(replaced.replaced()) + " of "
                + LimitFormatter.origin(replaced.replaced().origin()) + ".";
    }
}
