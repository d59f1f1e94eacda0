package dev.postage.report.render.terminal;

import dev.postage.report.cost.Loop;
import dev.postage.report.cost.Metric;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.ExactnessFormatter;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.render.text.PlainText;
import dev.postage.report.render.text.SpreadFormatter;
import dev.postage.report.render.text.SurplusWords;
import dev.postage.report.render.text.UnitNotes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** One row per scenario, then one per surcharge, in the same columns. */
final class CostTable {
    static final int NAME_WIDTH = 40;

    private final Grid grid = new Grid("");

    private CostTable() {}

    static void print(ReportDocument report, Page page) {
        page.line(Style.STRONG, title(report));
        page.blank();
        CostTable table = new CostTable();
        table.headers();
        report.scenarios().forEach(table::scenario);
        table.surcharges(report);
        page.grid(table.grid);
    }

    private static String title(ReportDocument report) {
        List<Long> messages =
                report.measured().stream().map(Measured::messages).distinct().toList();
        String over = messages.size() == 1 ? " over " + PlainText.counted(messages.get(0), "message") : "";
        return "What one message costs" + over + UnitNotes.title(report);
    }

    private void headers() {
        grid.row(
                Cell.empty(),
                Cell.right("steady, per message").styled(Style.FAINT).over(3),
                Cell.right("cold, start and first message").styled(Style.FAINT).over(3));
        List<Cell> cells = new ArrayList<>(List.of(Cell.left("scenario")));
        for (int phase = 0; phase < 2; phase++) {
            Stream.of(Metric.values()).map(Metric::displayName).map(Cell::right).forEach(cells::add);
        }
        cells.add(Cell.left("numbers"));
        cells.add(Cell.left("verdict"));
        grid.row(cells.stream().map(cell -> cell.styled(Style.STRONG)).toArray(Cell[]::new));
        grid.rule();
    }

    private void scenario(ReportDocument.Entry entry) {
        Cell name = name(entry.name());
        if (entry instanceof Measured measured) {
            grid.row(cells(name, measured).toArray(Cell[]::new));
        } else {
            grid.row(name, Cell.empty().over(7), Cell.left("failed").styled(Style.BAD));
        }
    }

    private static List<Cell> cells(Cell name, Measured measured) {
        List<Cell> cells = new ArrayList<>(List.of(name));
        for (Metric metric : Metric.values()) {
            cells.add(Cell.right(Numbers.cost(measured.steady().of(metric))));
        }
        for (Metric metric : Metric.values()) {
            cells.add(Cell.right(Numbers.whole(metric.of(measured.costs().cold()))));
        }
        cells.add(Cell.left(exactness(measured)));
        cells.add(VerdictCell.of(measured));
        return cells;
    }

    private static String exactness(Measured measured) {
        long measurements = measured.certainty().proof().measurements();
        return ExactnessFormatter.word(measured)
                + (measurements == 1 ? "" : " x" + measurements)
                + SpreadFormatter.share(measured).map(share -> " by " + share).orElse("");
    }

    private void surcharges(ReportDocument report) {
        if (report.surcharges().isEmpty()) {
            return;
        }
        grid.rule();
        boolean oneGroup = report.surcharges().stream()
                        .map(surplus -> group(report, surplus))
                        .distinct()
                        .count()
                == 1;
        report.surcharges()
                .forEach(surplus -> surcharge(report, surplus, oneGroup ? "" : ", " + group(report, surplus)));
    }

    private static String group(ReportDocument report, ReportDocument.Surplus surplus) {
        return report.measured(surplus.upper()).flatMap(Measured::group).orElse("");
    }

    private static String loop(ReportDocument report, String scenario) {
        return report.measured(scenario)
                .flatMap(Measured::loop)
                .map(Loop::label)
                .orElse("");
    }

    private void surcharge(ReportDocument report, ReportDocument.Surplus surplus, String group) {
        List<Cell> cells = new ArrayList<>();
        cells.add(name(loop(report, surplus.upper()) + " over " + loop(report, surplus.lower()) + group));
        for (Metric metric : Metric.values()) {
            cells.add(Cell.right(Numbers.signed(surplus.more().of(metric))));
        }
        for (Metric metric : Metric.values()) {
            cells.add(Cell.right(SurplusWords.growth(report, surplus, metric)).styled(Style.FAINT));
        }
        grid.row(cells.toArray(Cell[]::new));
    }

    static Cell name(String name) {
        return Cell.left(PlainText.shortened(PlainText.printable(name), NAME_WIDTH));
    }
}
