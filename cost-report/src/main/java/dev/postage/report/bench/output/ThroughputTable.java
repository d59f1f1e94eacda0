package dev.postage.report.bench.output;

import dev.postage.report.bench.Bottleneck;
import dev.postage.report.bench.Conditions;
import dev.postage.report.bench.LoopComparison;
import dev.postage.report.bench.LoopResult;
import dev.postage.report.bench.Results;
import dev.postage.report.bench.ScenarioThroughput;
import dev.postage.report.document.format.TerminalWriter;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.text.Numbers;
import java.util.stream.LongStream;

/** Renders the results of a throughput run for a terminal. */
final class ThroughputTable {
    private ThroughputTable() {}

    /** The conditions, then the rates and comparisons of each scenario. Ends with a line feed. */
    public static String render(Results results) {
        Conditions conditions = results.conditions();
        Content content = new Content()
                .paragraph("Messages per second on " + conditions.software().broker()
                        + (results.complete() ? "" : " (stopped early)"))
                .paragraph(conditions.machine().processors() + " processors shared by broker, feeder and consumer")
                .paragraph(conditions.software().jdk() + "; "
                        + conditions.software().client())
                .paragraph("Runs of " + conditions.runSeconds() + " s or more, prefetch " + conditions.prefetch()
                        + ", each message acknowledged");
        for (ScenarioThroughput scenario : results.scenarios()) {
            content.gap()
                    .paragraph(scenario.name() + ": messages of " + Numbers.whole(scenario.bodyBytes()) + " bytes, "
                            + ThroughputNumbers.share(scenario.publishedDuringRun())
                            + " published during the run")
                    .add(rates(scenario))
                    .gap()
                    .add(comparisons(scenario))
                    .paragraph(bottleneck(scenario));
        }
        return new TerminalWriter(false).write(content).text();
    }

    private static Table rates(ScenarioThroughput scenario) {
        Table table = Table.ruled();
        table.groups()
                .text("")
                .add(Cell.number("messages per second").spanning(3))
                .numbers("CPU µs", "bytes", "", "")
                .add(Cell.number("latency in µs at a fixed rate").spanning(4));
        table.header()
                .text("loop")
                .numbers("median", "worst", "best", "per msg", "per msg", "GC", "idle", "p50", "p99", "p99.9", "max");
        for (LoopResult loop : scenario.loops()) {
            table.row()
                    .text(loop.name())
                    .numbers(
                            Numbers.whole(loop.rates().medianPerSecond()),
                            Numbers.whole(loop.rates().worstPerSecond()),
                            Numbers.whole(loop.rates().bestPerSecond()),
                            ThroughputNumbers.micros(loop.usage().cpuNsPerMessage()),
                            Numbers.whole(loop.usage().allocatedBytesPerMessage()),
                            ThroughputNumbers.share(loop.usage().collectionShare()),
                            ThroughputNumbers.share(loop.usage().idleShare()))
                    .numbers(loop.delay()
                            .map(delay -> LongStream.of(delay.p50Ns(), delay.p99Ns(), delay.p999Ns(), delay.maxNs())
                                    .mapToObj(ThroughputNumbers::micros)
                                    .toArray(String[]::new))
                            .orElse(new String[] {"-", "-", "-", "-"}));
        }
        return table;
    }

    private static Content comparisons(ScenarioThroughput scenario) {
        if (scenario.comparisons().isEmpty()) {
            return new Content().paragraph("At least two rounds are needed to compare loops.");
        }
        Table table = Table.ruled();
        table.header().text("time per message").numbers("change", "from", "to", "verdict", "detectable");
        for (LoopComparison each : scenario.comparisons()) {
            table.row()
                    .text(each.loop() + " over " + each.over())
                    .numbers(
                            ThroughputNumbers.difference(each.time().middle()),
                            ThroughputNumbers.difference(each.time().low()),
                            ThroughputNumbers.difference(each.time().high()),
                            each.verdict().word(),
                            ThroughputNumbers.share(each.time().detectable()));
        }
        return new Content().add(table);
    }

    /** Says in one sentence whether the feeder or the broker limited the measured rates. */
    private static String bottleneck(ScenarioThroughput scenario) {
        Bottleneck limit = scenario.limit();
        String loop = scenario.loops().getFirst().name();
        String waited = loop + " waited for messages " + ThroughputNumbers.share(limit.idleShare()) + " of the time";
        if (limit.feederBound()) {
            return "Feeder-bound: the queue was empty " + ThroughputNumbers.share(limit.emptyShare())
                    + " of the time because the feeder was behind; the rates are the feeder's.";
        }
        if (limit.brokerBound()) {
            return "Broker-bound: " + waited
                    + " while the queue was not empty; the loops may differ more than these rates show.";
        }
        if (limit.roundTripBound()) {
            return "Broker-bound: round trips take " + ThroughputNumbers.micros(limit.roundTripNsPerMessage())
                    + " µs per message, at least half of the total; a larger prefetch would help.";
        }
        return "Neither the broker nor the feeder was the bottleneck: " + waited + ", and round trips take "
                + ThroughputNumbers.micros(limit.roundTripNsPerMessage()) + " µs per message.";
    }
}
