package dev.postage.report.render.terminal;

import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.BreachWords;
import dev.postage.report.render.text.FormattedLimitCheck;
import dev.postage.report.render.text.LimitFormatter;
import dev.postage.report.verdict.LimitCheck;
import java.util.List;

/** Every broken limit, old beside new, where it was set, and the methods behind it. */
final class Breaches {
    private Breaches() {}

    static void print(ReportDocument report, Page page) {
        List<Measured> broken = report.measured().stream()
                .filter(measured -> !broken(measured).isEmpty())
                .toList();
        if (broken.isEmpty()) {
            return;
        }
        page.section(Style.BAD, "Broken limits");
        broken.forEach(measured -> scenario(measured, page));
        List<String> notes = BreachWords.notes(report);
        if (!notes.isEmpty()) {
            page.blank();
            notes.forEach(page::line);
        }
    }

    private static void scenario(Measured measured, Page page) {
        page.blank();
        page.line(Style.STRONG, measured.name());
        Grid grid = new Grid("  ");
        grid.row(
                Cell.left("metric").styled(Style.FAINT),
                Cell.right("baseline").styled(Style.FAINT),
                Cell.right("now").styled(Style.FAINT),
                Cell.right("change").styled(Style.FAINT),
                Cell.right("at most").styled(Style.FAINT),
                Cell.left("limit").styled(Style.FAINT),
                Cell.left("set by").styled(Style.FAINT));
        broken(measured).forEach(check -> grid.row(row(check)));
        page.grid(grid);
        if (measured.verdict() == Word.BREACH) {
            measured.before()
                    .ifPresent(before -> page.line(
                            "  Against baseline " + measured.judgement().baselineName() + ", per message: "
                                    + ChangeRows.totals(measured.steady(), before) + "."));
            MethodRows.print(measured, page);
        }
    }

    private static Cell[] row(LimitCheck check) {
        FormattedLimitCheck numbers = FormattedLimitCheck.of(check);
        return new Cell[] {
            Cell.left(check.limit().measure().displayName()),
            Cell.right(numbers.before()),
            Cell.right(numbers.now()).styled(Style.BAD),
            Cell.right(numbers.change()),
            Cell.right(numbers.allowed()),
            Cell.left(LimitFormatter.limit(check.limit())),
            Cell.left(LimitFormatter.origin(check.limit().origin()))
        };
    }

    private static List<LimitCheck> broken(Measured measured) {
        return measured.judgement().limits(LimitCheck.Outcome.BROKEN);
    }
}
