package dev.postage.report.bench.page;

import dev.postage.report.bench.result.Conditions;
import dev.postage.report.bench.result.LoopResult;
import dev.postage.report.bench.result.Results;
import dev.postage.report.bench.result.ScenarioResult;
import dev.postage.report.render.text.Numbers;
import java.util.Comparator;
import java.util.List;

/** Renders the results of one or more throughput runs as a markdown page for the manual. */
public final class ThroughputPage {
    private static final int LONGEST_BAR = 60;
    private static final int NAME_WIDTH = 16;

    private static final Comparator<Results> BY_BROKER_AND_DATE = Comparator.comparing(
                    (Results results) -> results.conditions().broker())
            .thenComparing(results -> results.conditions().date());

    private final StringBuilder out = new StringBuilder();

    private ThroughputPage() {}

    /** The whole page, sorted by broker and date. */
    public static String render(List<Results> all) {
        ThroughputPage page = new ThroughputPage();
        page.out.append("""
                # Throughput

                What three loops that differ in one thing, what carries the messages, manage on a real node. This page is
                written by `./postage bench --markdown` from results that `--json` has kept; [throughput](../throughput.md)
                tells how they are measured and what each word means.
                """);
        all.stream().sorted(BY_BROKER_AND_DATE).forEach(page::results);
        return page.out.toString();
    }

    private void results(Results results) {
        Conditions conditions = results.conditions();
        out.append("\n## ").append(conditions.broker()).append("\n\n");
        out.append("Measured ").append(conditions.date()).append(" on ").append(machine(conditions.machine()));
        if (!conditions.commit().isEmpty()) {
            out.append(", commit `").append(conditions.commit()).append('`');
        }
        out.append(".\n\n```\n").append(chart(results)).append("```\n\n```\n");
        out.append(ThroughputTable.render(results)).append("```\n");
    }

    private static String machine(Conditions.Machine machine) {
        String processor = machine.processor().isEmpty() ? "" : " (" + machine.processor() + ")";
        return machine.processors() + " processors" + processor + ", " + Numbers.whole(machine.memoryBytes() >> 30)
                + " GB, " + machine.system();
    }

    /** A bar for each loop: solid up to its worst run, shaded up to its best. */
    private static String chart(Results results) {
        long most = results.scenarios().stream()
                .flatMap(scenario -> scenario.loops().stream())
                .mapToLong(LoopResult::bestPerSecond)
                .max()
                .orElse(1);
        StringBuilder chart = new StringBuilder("messages a second; filled: worst run, light: best run\n");
        for (ScenarioResult scenario : results.scenarios()) {
            chart.append('\n').append(scenario.name()).append('\n');
            for (LoopResult loop : scenario.loops()) {
                int filled = length(loop.worstPerSecond(), most);
                int light = length(loop.bestPerSecond(), most) - filled;
                chart.append(("  " + loop.name() + " ".repeat(NAME_WIDTH)).substring(0, NAME_WIDTH));
                chart.append("█".repeat(filled)).append("░".repeat(light));
                chart.append(' ').append(Numbers.whole(loop.medianPerSecond())).append('\n');
            }
        }
        return chart.toString();
    }

    private static int length(long rate, long most) {
        return (int) (rate * LONGEST_BAR / most);
    }
}
