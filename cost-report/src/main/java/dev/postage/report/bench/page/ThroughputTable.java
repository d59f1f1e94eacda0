package dev.postage.report.bench.page;

import dev.postage.report.bench.result.Comparison;
import dev.postage.report.bench.result.Conditions;
import dev.postage.report.bench.result.LoopResult;
import dev.postage.report.bench.result.Results;
import dev.postage.report.bench.result.ScenarioResult;
import dev.postage.report.render.terminal.Cell;
import dev.postage.report.render.terminal.Grid;
import java.util.Arrays;

/** Results as plain text. */
public final class ThroughputTable {
    private final StringBuilder out = new StringBuilder();

    private ThroughputTable() {}

    /** The whole text; its last line has an end. */
    public static String render(Results results) {
        ThroughputTable table = new ThroughputTable();
        table.conditions(results);
        results.scenarios().forEach(table::scenario);
        return String.join(
                "\n",
                Arrays.stream(table.out.toString().split("\n", -1))
                        .map(String::stripTrailing)
                        .toList());
    }

    private void conditions(Results results) {
        Conditions conditions = results.conditions();
        out.append("Messages a second on ").append(conditions.broker());
        out.append(results.complete() ? "\n" : ", ended before all was measured\n");
        out.append(conditions.machine().processors()).append(" processors for broker, feeder and consumer together\n");
        out.append(conditions.jdk()).append("; ").append(conditions.client()).append('\n');
        out.append("Runs of ").append(conditions.runSeconds()).append(" s or more, prefetch ");
        out.append(conditions.prefetch()).append(", each message acknowledged\n");
    }

    private void scenario(ScenarioResult scenario) {
        out.append('\n').append(scenario.name()).append(": messages of ");
        out.append(ThroughputNumbers.whole(scenario.bodyBytes())).append(" bytes, ");
        out.append(ThroughputNumbers.share(scenario.publishedBeside()))
                .append(" published while others were consumed\n");
        Grid grid = new Grid("");
        grid.row(
                Cell.empty(),
                Cell.right("messages a second").over(3),
                Cell.right("CPU"),
                Cell.right("bytes"),
                Cell.empty(),
                Cell.empty(),
                Cell.right("µs until done, below that rate").over(4));
        grid.row(cells(
                "loop", "median", "worst", "best", "µs each", "each", "GC", "idle", "p50", "p99", "p99.9", "max"));
        grid.rule();
        scenario.loops().forEach(loop -> grid.row(row(loop)));
        grid.printTo(out, false);
        out.append('\n');
        comparisons(scenario);
        out.append(BottleneckFormatter.of(scenario)).append('\n');
    }

    private static Cell[] cells(String first, String... others) {
        Cell[] cells = new Cell[others.length + 1];
        cells[0] = Cell.left(first);
        for (int i = 0; i < others.length; i++) {
            cells[i + 1] = Cell.right(others[i]);
        }
        return cells;
    }

    private static Cell[] row(LoopResult loop) {
        return cells(
                loop.name(),
                ThroughputNumbers.whole(loop.medianPerSecond()),
                ThroughputNumbers.whole(loop.worstPerSecond()),
                ThroughputNumbers.whole(loop.bestPerSecond()),
                ThroughputNumbers.micros(loop.cpuNsPerMessage()),
                ThroughputNumbers.whole(loop.allocatedBytesPerMessage()),
                ThroughputNumbers.share(loop.collectionShare()),
                ThroughputNumbers.share(loop.idleShare()),
                loop.delay()
                        .map(delay -> ThroughputNumbers.micros(delay.p50Ns()))
                        .orElse("-"),
                loop.delay()
                        .map(delay -> ThroughputNumbers.micros(delay.p99Ns()))
                        .orElse("-"),
                loop.delay()
                        .map(delay -> ThroughputNumbers.micros(delay.p999Ns()))
                        .orElse("-"),
                loop.delay()
                        .map(delay -> ThroughputNumbers.micros(delay.maxNs()))
                        .orElse("-"));
    }

    private void comparisons(ScenarioResult scenario) {
        if (scenario.comparisons().isEmpty()) {
            out.append("Two rounds at least are needed to compare loops.\n");
            return;
        }
        Grid grid = new Grid("");
        grid.row(cells("time of a message", "more", "from", "to", "verdict", "would show"));
        grid.rule();
        for (Comparison each : scenario.comparisons()) {
            grid.row(cells(
                    each.loop() + " over " + each.over(),
                    ThroughputNumbers.difference(each.time().middle()),
                    ThroughputNumbers.difference(each.time().low()),
                    ThroughputNumbers.difference(each.time().high()),
                    each.verdict().word(),
                    ThroughputNumbers.share(each.time().detectable())));
        }
        grid.printTo(out, false);
    }
}
