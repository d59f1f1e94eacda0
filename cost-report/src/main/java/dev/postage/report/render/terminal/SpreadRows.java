package dev.postage.report.render.terminal;

import dev.postage.report.cost.Cause;
import dev.postage.report.cost.Exactness;
import dev.postage.report.cost.MethodSpread;
import dev.postage.report.cost.Metric;
import dev.postage.report.document.Fresh;
import dev.postage.report.document.Measured;
import dev.postage.report.render.text.ExactnessFormatter;
import dev.postage.report.render.text.MethodNames;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.render.text.SpreadFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The methods whose counts differ between measurements, with what usually causes that. */
final class SpreadRows {
    private SpreadRows() {}

    static void print(Measured measured, List<MethodSpread> differing, Page page) {
        page.line("  In " + ExactnessFormatter.compared(measured.certainty().proof()) + ": "
                + measured.fresh()
                        .flatMap(Fresh::differing)
                        .map(SpreadRows::ranges)
                        .orElse("not counted alike"));
        MethodGrid.print("method that differs by so much", differing, SpreadRows::row, page);
        if (MethodGrid.first(differing).stream().anyMatch(spread -> spread.cause() == Cause.UNKNOWN)) {
            suspects(measured.causes().suspectMethods().orElse(List.of()), page);
        }
        page.line("  What to do:");
        SpreadFormatter.remedies(measured, MethodGrid.first(differing)).forEach(remedy -> page.line("    " + remedy));
    }

    private static void suspects(List<Exactness.Suspect> suspects, Page page) {
        if (suspects.isEmpty()) {
            page.line("  No counted method is known to make others differ. Native ones leave no trace: look for"
                    + " System.nanoTime, currentTimeMillis, identityHashCode or the process's number.");
            return;
        }
        page.line("  The same every time, but known to make others differ:");
        Grid grid = new Grid("    ");
        suspects.forEach(suspect -> grid.row(Cell.left(suspect.cause().label()), Cell.left(words(suspect))));
        page.grid(grid);
    }

    private static String words(Exactness.Suspect suspect) {
        return MethodNames.of(suspect.method())
                + suspect.caller().map(caller -> ", called in " + caller).orElse("");
    }

    // Whole numbers: a difference of one unit in a thousand messages must be seen.
    private static String ranges(Fresh.Range totals) {
        return Stream.of(Metric.values())
                .map(metric -> Numbers.range(metric.of(totals.lowest()), metric.of(totals.highest())) + " "
                        + metric.displayName())
                .collect(Collectors.joining(", "));
    }

    private static Cell[] row(MethodSpread spread) {
        List<Cell> cells = new ArrayList<>();
        for (Metric metric : Metric.values()) {
            cells.add(Cell.right(Numbers.whole(metric.of(spread.highest()) - metric.of(spread.lowest()))));
        }
        cells.add(Cell.left(spread.cause().label()));
        cells.add(Cell.left(MethodNames.of(spread.method())));
        return cells.toArray(Cell[]::new);
    }
}
