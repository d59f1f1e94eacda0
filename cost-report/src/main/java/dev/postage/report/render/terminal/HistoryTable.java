package dev.postage.report.render.terminal;

import dev.postage.report.cost.Metric;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.ReportDocument.Entry;
import dev.postage.report.document.ReportDocument.Failure;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.render.text.StepWords;
import java.util.List;

/** What a message cost with several releases of a library, a line each. */
public final class HistoryTable {
    private HistoryTable() {}

    /**
     * The table; ends with a line feed.
     *
     * @param library above the releases, which are the scenarios
     */
    public static String render(String library, ReportDocument releases, boolean coloured) {
        Page page = new Page(coloured);
        page.line(Style.STRONG, "What one message costs with " + library);
        page.blank();
        Grid grid = new Grid("");
        grid.row(
                Cell.left("release").styled(Style.FAINT),
                Cell.right("instructions").styled(Style.FAINT),
                Cell.right("objects").styled(Style.FAINT),
                Cell.right("bytes").styled(Style.FAINT),
                Cell.left("numbers").styled(Style.FAINT),
                Cell.right("change").styled(Style.FAINT),
                Cell.left("most of it").styled(Style.FAINT));
        grid.rule();
        releases.scenarios().forEach(release -> grid.row(cells(release)));
        page.grid(grid);
        List<String> meanings = StepWords.meanings(releases);
        if (!meanings.isEmpty()) {
            page.blank();
            meanings.forEach(line -> page.line(Style.FAINT, line));
        }
        return page.text();
    }

    private static Cell[] cells(Entry release) {
        if (release instanceof Failure failure) {
            return new Cell[] {
                Cell.left(failure.name()), Cell.left(failure.failure()).over(6)
            };
        }
        Measured measured = (Measured) release;
        return new Cell[] {
            Cell.left(measured.name()),
            Cell.right(Numbers.cost(measured.steady().of(Metric.INSTRUCTIONS))),
            Cell.right(Numbers.cost(measured.steady().of(Metric.BLOCKS))),
            Cell.right(Numbers.cost(measured.steady().of(Metric.BYTES))),
            Cell.left(StepWords.numbers(measured)),
            Cell.right(StepWords.change(measured)),
            Cell.left(StepWords.most(measured))
        };
    }
}
