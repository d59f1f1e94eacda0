package dev.postage.report.render.terminal;

import dev.postage.report.cost.Metric;
import dev.postage.report.points.CountedPoints;
import dev.postage.report.points.PointBaseline;
import dev.postage.report.points.PointCheck;
import dev.postage.report.points.PointCost;
import dev.postage.report.points.PointReport;
import dev.postage.report.points.RunCosts;
import dev.postage.report.render.text.LimitFormatter;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.render.text.PlainText;
import dev.postage.report.render.text.PointWords;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.LimitCheck.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What tests and other delivery points cost, as text for a terminal. */
public final class PointTable {
    private PointTable() {}

    /**
     * Renders the table, what has to be known of it, broken limits and one summary line; ends with a line feed.
     *
     * @param most how many delivery points are listed
     * @param coloured whether to use ANSI colours; the text is the same without them
     */
    public static String render(PointReport report, int most, boolean coloured) {
        Page page = new Page(coloured);
        CountedPoints counted = report.counted();
        page.line(Style.STRONG, PointWords.title(counted));
        page.blank();
        Grid grid = new Grid("");
        grid.row(head(report).stream().map(cell -> cell.styled(Style.FAINT)).toArray(Cell[]::new));
        List<PointCost> points = PointWords.dearestFirst(counted);
        points.stream().limit(most).forEach(point -> add(point, report, grid));
        page.grid(grid);
        if (points.size() > most) {
            page.line("and " + Numbers.whole(points.size() - most) + " more, which cost less: --all lists them");
        }
        page.blank();
        PointWords.notes(report).forEach(note -> page.line(Style.FAINT, note));
        broken(report, page);
        page.blank();
        page.line(
                style(report.exitCode()),
                PointWords.summary(report) + " (exit code " + report.exitCode().code() + ")");
        return page.text();
    }

    private static Style style(ExitCode code) {
        return switch (code) {
            case WITHIN_LIMITS -> Style.GOOD;
            case NOT_COMPARABLE -> Style.DOUBTFUL;
            default -> Style.BAD;
        };
    }

    private static List<Cell> head(PointReport report) {
        List<Cell> head = new ArrayList<>();
        for (Metric metric : Metric.values()) {
            head.add(Cell.right(metric.displayName()));
        }
        comparable(report).ifPresent(compared -> head.add(Cell.right("since " + compared.name())));
        head.add(Cell.right("runs"));
        head.add(Cell.left("test or delivery point"));
        return head;
    }

    private static Optional<PointReport.Compared> comparable(PointReport report) {
        return report.baseline().filter(PointReport.Compared::comparable);
    }

    private static void add(PointCost point, PointReport report, Grid grid) {
        String name = PointWords.name(point, report.counted());
        boolean again = !point.later().none();
        grid.row(row(
                point.first(),
                false,
                point,
                report,
                again ? name + (point.first().runs() == 1 ? ", first run" : ", first runs") : name));
        if (again) {
            grid.row(row(point.later(), true, point, report, name + ", later runs" + range(point.later())));
        }
    }

    private static Cell[] row(RunCosts runs, boolean later, PointCost point, PointReport report, String name) {
        List<Cell> cells = new ArrayList<>();
        for (Metric metric : Metric.values()) {
            cells.add(Cell.right(PointWords.amount(runs.each(metric))));
        }
        comparable(report)
                .ifPresent(compared -> cells.add(Cell.right(change(runs, later, point, compared.recorded()))));
        cells.add(Cell.right(Numbers.whole(runs.runs())));
        cells.add(Cell.left(name));
        return cells.toArray(Cell[]::new);
    }

    private static String change(RunCosts runs, boolean later, PointCost point, PointBaseline before) {
        return before.before(point, later, Metric.INSTRUCTIONS)
                .map(earlier -> PointWords.change(runs.each(Metric.INSTRUCTIONS), earlier))
                .orElse("new");
    }

    private static String range(RunCosts runs) {
        long lowest = runs.lowest().instructions();
        long highest = runs.highest().instructions();
        return lowest == highest ? "" : ": " + Numbers.range(lowest, highest) + " instructions";
    }

    private static void broken(PointReport report, Page page) {
        List<PointCheck> broken = report.checks(Outcome.BROKEN);
        if (broken.isEmpty()) {
            return;
        }
        page.section(Style.BAD, "Broken limits");
        Grid grid = new Grid("  ");
        for (PointCheck check : broken) {
            grid.row(
                    Cell.right(PointWords.amount(check.actual())).styled(Style.BAD),
                    Cell.left(PlainText.printable(check.limit().measure().displayName())),
                    Cell.left("at most "
                            + check.allowed().map(PointWords::allowed).orElse("")),
                    Cell.left(PointWords.name(check.point(), report.counted())),
                    Cell.left(LimitFormatter.origin(check.limit().origin())));
        }
        page.grid(grid);
    }
}
