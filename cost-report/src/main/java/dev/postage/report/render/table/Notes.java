package dev.postage.report.render.table;

import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.BuildWords;
import dev.postage.report.render.text.ClockWords;
import dev.postage.report.render.text.ColdWords;
import dev.postage.report.render.text.ExactnessWords;
import dev.postage.report.render.text.HandoverWords;
import dev.postage.report.render.text.LimitWords;
import dev.postage.report.render.text.PlaceWords;
import dev.postage.report.render.text.SpreadWords;
import dev.postage.report.render.text.UncheckedLimits;
import dev.postage.report.render.text.UnitWords;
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
        ExactnessWords.meanings(report).forEach(line -> page.line(Style.FAINT, line));
        report.measured()
                .forEach(measured -> SpreadWords.notes(measured).forEach(line -> page.line(Style.DOUBTFUL, line)));
        HandoverWords.notes(report).forEach(line -> page.line(Style.DOUBTFUL, line));
        ClockWords.dates(report).forEach(line -> page.line(Style.FAINT, line));
        ClockWords.warnings(report).forEach(line -> page.line(Style.DOUBTFUL, line));
        ColdWords.notes(report).forEach(line -> page.line(Style.DOUBTFUL, line));
        UnitWords.notes(report).forEach(line -> page.line(Style.DOUBTFUL, line));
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
                    LimitWords.counted(unchecked)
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
                + LimitWords.origin(replaced.by().origin()) + " loosens "
                + LimitWords.limit(replaced.replaced()) + " of "
                + LimitWords.origin(replaced.replaced().origin()) + ".";
    }
}
