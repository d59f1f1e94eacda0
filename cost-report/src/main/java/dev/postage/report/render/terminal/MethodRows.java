package dev.postage.report.render.terminal;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.Phase;
import dev.postage.report.document.Causes;
import dev.postage.report.document.Measured;
import dev.postage.report.render.text.MethodNames;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.MethodGrowth;
import dev.postage.report.verdict.TypeGrowth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** What is behind a broken limit: methods and types that grew most, or the costliest methods without anything to grow from. */
final class MethodRows {
    private static final int MOST = 5;

    private MethodRows() {}

    static void print(Measured measured, Page page) {
        if (!measured.grown().isEmpty()) {
            grown(measured, page);
        } else if (measured.judgement().baseline().isEmpty()) {
            measured.judgement().limits(LimitCheck.Outcome.BROKEN).stream()
                    .map(check -> check.limit().measure())
                    .filter(measure -> measure.phase() != Phase.COLD)
                    .findFirst()
                    .ifPresent(measure -> costliest(measured, measure.metric(), page));
        }
    }

    private static void grown(Measured measured, Page page) {
        page.line("  Methods that grew most, per message:");
        methods(measured.grown(), measured.messages(), page);
        if (!measured.grownOwn().isEmpty()) {
            page.line("  Your own methods that grew, per message, without what they call:");
            methods(measured.grownOwn(), measured.messages(), page);
        }
        if (!measured.judgement().grownTypes().isEmpty()) {
            page.line("  Allocated types that grew most, per message:");
            types(measured.judgement().grownTypes(), measured.messages(), page);
        }
    }

    /** How much more or less methods cost. */
    static void methods(List<MethodGrowth> methods, long messages, Page page) {
        Grid grid = grid();
        for (MethodGrowth growth : methods) {
            grid.row(cells(MethodNames.of(growth), growth.more(), messages, Numbers::signed));
        }
        page.grid(grid);
    }

    /** How much more or less is allocated of types. */
    static void types(List<TypeGrowth> types, long messages, Page page) {
        Grid grid = new Grid("    ");
        grid.row(
                Cell.right("objects").styled(Style.FAINT),
                Cell.right("bytes").styled(Style.FAINT),
                Cell.left("type").styled(Style.FAINT));
        for (TypeGrowth growth : types) {
            grid.row(
                    Cell.right(more(Metric.BLOCKS, growth, messages)),
                    Cell.right(more(Metric.BYTES, growth, messages)),
                    Cell.left(growth.type()));
        }
        page.grid(grid);
    }

    private static String more(Metric metric, TypeGrowth growth, long messages) {
        return shown(new Amount(metric.of(growth.more()), messages), Numbers::signed);
    }

    private static void costliest(Measured measured, Metric metric, Page page) {
        page.line("  Costliest methods, per message"
                + (measured.comesFromTest() ? ":" : " (--baseline shows which grew):"));
        Grid grid = grid();
        Comparator<Causes.MethodCost> byCost = Comparator.comparingLong(method -> metric.of(method.now()));
        measured.causes().topMethods().stream()
                .sorted(byCost.reversed().thenComparing(Causes.MethodCost::method))
                .limit(MOST)
                .forEach(method -> grid.row(cells(
                        MethodNames.of(method.method()), method.now(), measured.messages(), Numbers::perMessage)));
        page.grid(grid);
    }

    private static Grid grid() {
        Grid grid = new Grid("    ");
        grid.row(
                Cell.right("instructions").styled(Style.FAINT),
                Cell.right("objects").styled(Style.FAINT),
                Cell.right("bytes").styled(Style.FAINT),
                Cell.left("method").styled(Style.FAINT));
        return grid;
    }

    private static Cell[] cells(String method, Counts counts, long messages, Function<Amount, String> format) {
        List<Cell> cells = new ArrayList<>();
        for (Metric metric : Metric.values()) {
            cells.add(Cell.right(shown(new Amount(metric.of(counts), messages), format)));
        }
        cells.add(Cell.left(method));
        return cells.toArray(Cell[]::new);
    }

    // A method usually grows in one metric only; plain zeros let that one stand out.
    private static String shown(Amount amount, Function<Amount, String> format) {
        return amount.difference() == 0 ? "0" : format.apply(amount);
    }
}
