package dev.postage.report.render.terminal;

import dev.postage.report.cost.Amount;
import dev.postage.report.document.Costs;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.AgentWords;
import dev.postage.report.render.text.CoverageWords;
import dev.postage.report.render.text.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** What the agent holds against what it was told and against what the VM says: one row for each scenario. */
final class SelfChecks {
    private SelfChecks() {}

    static void print(ReportDocument report, Page page) {
        page.section(Style.STRONG, "Self-checks of the largest runs");
        page.blank();
        Grid grid = new Grid("");
        headers(grid);
        report.measured().forEach(measured -> grid.row(row(measured)));
        page.grid(grid);
        page.blank();
        CoverageWords.lines(report).forEach(line -> page.line(Style.FAINT, line));
        AgentWords.lines(report).forEach(line -> page.line(Style.DOUBTFUL, line));
    }

    private static void headers(Grid grid) {
        grid.row(
                Cell.empty(),
                Cell.right("deliveries").styled(Style.FAINT).over(2),
                Cell.right("bytes").styled(Style.FAINT).over(2),
                Cell.right("made by the VM").styled(Style.FAINT).over(2));
        List<Cell> cells = new ArrayList<>(List.of(Cell.left("scenario")));
        Stream.of("asked", "seen", "counted", "ThreadMXBean", "bytes", "per message")
                .map(Cell::right)
                .forEach(cells::add);
        grid.row(cells.stream().map(cell -> cell.styled(Style.STRONG)).toArray(Cell[]::new));
        grid.rule();
    }

    private static Cell[] row(Measured measured) {
        Costs.RunTotals run = measured.compared().get(1);
        List<Cell> cells = new ArrayList<>(List.of(CostTable.name(measured.name())));
        Stream.of(
                        Numbers.whole(run.asked()),
                        Numbers.known(run.seen()),
                        Numbers.whole(run.counts().bytes()),
                        Numbers.known(run.allocatedBytes()),
                        Numbers.known(run.madeByVmBytes()),
                        perMessage(measured))
                .map(Cell::right)
                .forEach(cells::add);
        return cells.toArray(Cell[]::new);
    }

    private static String perMessage(Measured measured) {
        OptionalLong lower = madeByVm(measured.compared().get(0));
        OptionalLong upper = madeByVm(measured.compared().get(1));
        return lower.isPresent() && upper.isPresent()
                ? Numbers.perMessage(new Amount(upper.getAsLong() - lower.getAsLong(), measured.messages()))
                : Numbers.known(OptionalLong.empty());
    }

    private static OptionalLong madeByVm(Costs.RunTotals run) {
        return run.window().map(Costs.Window::madeByVmBytes).orElse(run.madeByVmBytes());
    }
}
