package dev.postage.report.document.section.scenario;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.table.Cells;
import dev.postage.report.document.section.table.ItemTables;
import dev.postage.report.document.section.table.ServiceRows;
import dev.postage.report.document.section.table.TimeTables;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.NotableMetrics;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.TimeNotes;
import dev.postage.report.result.ItemCost;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The metrics that have no column in the main table, and their items. */
public final class OtherMetrics {
    private OtherMetrics() {}

    public static Content of(Result report) {
        Content content = new Content();
        Stream.of(notable(report), requested(report))
                .filter(part -> !part.isEmpty())
                .forEach(part -> content.gap().add(part));
        return content;
    }

    /** Only the metrics that the user asked for. */
    static Content essential(Result report) {
        Content requested = requested(report);
        return requested.isEmpty() ? requested : new Content().gap().add(requested);
    }

    private static Content notable(Result report) {
        Table table = Table.light().listing("scenario");
        table.header().text("scenario", "also per message");
        for (Measured measured : report.measured()) {
            String words = NotableMetrics.inWords(measured, ServiceRows.hasBackground(report, measured));
            if (words.isEmpty()) {
                continue;
            }
            if (report.scenarios().size() == 1) {
                return new Content().paragraph("Also per message: " + words + ".");
            }
            table.row().add(Cells.scenario(measured.name())).add(Cell.of(Cell.Kind.CLAUSES, Text.of(words)));
        }
        return new Content().table(table);
    }

    /** Everything that the main table has no column for. */
    public static Section all(Result report) {
        Table table = Table.light().listing("scenario");
        table.header().text("scenario").numbers("cold objects", "cold bytes").text("per message");
        for (Measured measured : report.measured()) {
            table.row()
                    .add(Cells.scenario(measured.name()))
                    .numbers(
                            List.of(Metric.BLOCKS, Metric.BYTES),
                            metric -> Numbers.whole(metric.of(measured.costs().cold())))
                    .add(Cell.of(Cell.Kind.CLAUSES, Text.of(MetricFormatter.inWords(measured))));
        }
        return new Content().table(table).toSection("All other metrics", Tone.STRONG, Prominence.DETAIL);
    }

    /** The other metrics in sentences, for a single test. */
    public static Content inWords(Result report) {
        Content content = new Content();
        for (Measured measured : report.measured()) {
            String words = MetricFormatter.inWords(measured);
            if (!words.isEmpty()) {
                content.paragraph("Also per message: " + words + ".");
            }
            TimeNotes.sentence(measured).ifPresent(content::paragraph);
        }
        return content;
    }

    /** The user asked for these, so a zero is worth showing. */
    private static Content requested(Result report) {
        Table table = Table.ruled().listing("scenario");
        table.header().text("scenario", "metric").numbers("per message", "cold");
        for (Measured measured : report.measured()) {
            MetricId.extras(MetricFormatter.primary(measured.metrics()))
                    .forEach(metric -> addRequested(table, measured, metric));
        }
        if (table.columns() > table.header().columns()) {
            table.header().numbers("baseline", "change");
        }
        return new Content().table(table);
    }

    private static void addRequested(Table table, Measured measured, MetricId metric) {
        Amount now = measured.steady().of(metric);
        Table.Row row = table.row()
                .add(Cells.scenario(measured.name()))
                .add(Cell.code(metric.displayName()))
                .numbers(
                        Numbers.cost(now),
                        Numbers.whole(metric.of(measured.costs().cold())));
        MetricFormatter.before(measured, metric).ifPresent(before -> {
            Text change = Cells.change(metric, now, before);
            row.numbers(Numbers.cost(before), change.isEmpty() ? "none" : change.plain());
        });
    }

    /** The SQL statements that look like an N+1 query, which deserve attention even within the limits. */
    public static Content repeatedStatements(Result report, boolean withAdvice) {
        return ofEach(
                report,
                measured -> ItemTables.BRIEF.costs(
                        measured.metricDetails().items().stream()
                                // a whole service adds up several endpoints, each of which may run a statement once
                                .filter(item -> item.likelyNPlusOne() && !ServiceRows.sumsUpRows(report, measured))
                                .filter(_ -> !withAdvice || !isAdvised(measured))
                                .filter(item ->
                                        !MetricFormatter.broken(measured).contains(item.metric()))
                                .toList(),
                        measured.metrics()));
    }

    /** Whether the advice on loops covers all repeated statements. */
    private static boolean isAdvised(Measured measured) {
        long inLoops = measured.sourceLines().stream()
                .flatMap(lines -> lines.advice().stream())
                .mapToLong(waste -> waste.line().counts().extra("sql.statements"))
                .sum();
        return inLoops
                >= measured.metricDetails().items().stream()
                        .filter(ItemCost::likelyNPlusOne)
                        .mapToLong(item -> item.steady().difference())
                        .sum();
    }

    /** The first SQL statements and retained types, or every item in a verbose report. */
    public static Section items(Result report, boolean verbose) {
        return ofEach(report, measured -> items(measured, verbose))
                .toUntitledSection("Statements and retained types", Prominence.DETAIL);
    }

    private static Content items(Measured measured, boolean verbose) {
        // a broken limit lists the items of its metric itself
        List<MetricId> broken = MetricFormatter.broken(measured);
        List<MetricId> metrics = MetricFormatter.builtIn(measured.metrics()).stream()
                .filter(metric -> measured.steady().of(metric).difference() > 0)
                .filter(metric -> verbose || (!MetricWords.isLowLevel(metric) && !isAmong(metric, broken)))
                .toList();
        return (verbose ? TimeTables.all(measured) : new Content())
                .add(new ItemTables(verbose).costs(measured.metricDetails().items(), metrics));
    }

    private static Content ofEach(Result report, Function<Measured, Content> part) {
        Content content = new Content();
        for (Measured measured : report.measured()) {
            if (report.scenarios().size() == 1) {
                return part.apply(measured);
            }
            content.labelled(measured.name(), part.apply(measured));
        }
        return content;
    }

    private static boolean isAmong(MetricId metric, List<MetricId> others) {
        return others.contains(metric)
                || (metric.type().isRetained()
                        && others.stream()
                                .anyMatch(other -> other.type() == MetricType.RETAINED_BYTES
                                        || other.type() == MetricType.RETAINED_OBJECTS));
    }
}
