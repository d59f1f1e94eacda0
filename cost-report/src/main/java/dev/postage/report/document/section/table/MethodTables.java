package dev.postage.report.document.section.table;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.text.Breaches;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.result.Causes;
import dev.postage.report.result.Measured;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.Changes;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.MethodGrowth;
import dev.postage.report.verdict.TypeGrowth;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Tables of methods or allocated types with their cost per message. The costs of methods exclude their callees.
 *
 * @param metrics the metrics to show; one beyond the standard three gets a column only if a row has a value for it
 * @param messages how many messages the counts cover, at least 1
 */
public record MethodTables(List<MetricId> metrics, long messages) {
    /** The metrics that are counted by allocated type. */
    public static final List<MetricId> TYPE_METRICS = List.of(Metric.BLOCKS, Metric.BYTES);

    private static final int MAX_COSTLIEST = 5;

    /** The methods that grew most, or the costliest ones if there is no baseline. */
    public static Content explainBreach(Measured measured) {
        if (measured.grown().isEmpty() && measured.grownOwn().isEmpty()) {
            return costliest(measured);
        }
        Table table = ofBreach(measured).methods(measured.grown(), Breaches.leadingMetric(measured));
        return new Content().labelled("Methods that grew most, per message:", table);
    }

    /** The program's own methods that {@link #explainBreach} does not list, and the allocated types that grew. */
    public static Content ownMethodsAndTypes(Measured measured) {
        MethodTables tables = ofBreach(measured);
        return new Content()
                .labelled(
                        "Your own methods that grew, per message, excluding callees:",
                        tables.methods(measured.grownOwn(), Breaches.leadingMetric(measured)))
                .labelled(
                        "Allocated types that grew most, per message:",
                        tables.types(measured.judgement().grown().types()));
    }

    private static MethodTables ofBreach(Measured measured) {
        List<MetricId> broken = MetricFormatter.broken(measured);
        // if the baseline's methods have other prices, the metrics that moved have to explain the time
        boolean withoutTime = broken.contains(MetricId.time())
                && measured.grown().stream().allMatch(growth -> MetricId.time().of(growth.more()) == 0);
        return new MethodTables(
                withoutTime
                        ? MetricFormatter.comparedInReport(measured)
                        : MetricFormatter.primaryAnd(
                                MetricFormatter.compared(measured), Breaches.leadingMetric(measured)::equals),
                measured.messages());
    }

    private static Content costliest(Measured measured) {
        return measured.judgement().limits(LimitCheck.Outcome.BROKEN).stream()
                .map(check -> check.limit().measure())
                .filter(measure ->
                        measure.phase() != Phase.COLD && measure.id().type().belongsToMethods())
                .filter(measure -> MetricFormatter.lacksBaseline(measured, measure.id()))
                .findFirst()
                .map(measure -> costliest(measured, measure.id()))
                .orElseGet(Content::new);
    }

    /** The columns for these rows: the standard metrics, and each other metric that is not zero in all rows. */
    public static <T> List<MetricId> columns(List<MetricId> metrics, List<T> rows, Function<T, Counts> counts) {
        return Stream.concat(
                        MetricId.standard().stream(),
                        MetricId.extras(metrics).stream()
                                .filter(metric -> rows.stream().anyMatch(row -> metric.of(counts.apply(row)) != 0)))
                .toList();
    }

    public Content changes(Changes changes) {
        return new Content()
                .labelled("Methods that changed most, per message:", methods(changes.methods(), Metric.INSTRUCTIONS))
                .labelled("Allocated types that changed most, per message:", types(changes.types()));
    }

    /** How much more or less each method costs than in the baseline, sorted by the size of its change in one metric. */
    public Table methods(List<MethodGrowth> methods, MetricId order) {
        List<MetricId> columns = columns(metrics, methods, MethodGrowth::more);
        Table table = table(columns, "method");
        for (MethodGrowth growth : largestFirst(methods, MethodGrowth::more, order)) {
            // a method may have changed only in a metric that has no column, and a renamed one in none
            if (growth.earlier().isPresent() || columns.stream().anyMatch(metric -> metric.of(growth.more()) != 0)) {
                addRow(table, columns, growth.more(), MetricWords::signed, Cells.method(growth));
            }
        }
        return table;
    }

    /** Sorted by the size of a metric, whatever its sign. Rows that have none of it follow by their instructions. */
    public static <T> List<T> largestFirst(List<T> rows, Function<T, Counts> counts, MetricId metric) {
        Comparator<Counts> order = Comparator.comparingLong((Counts each) -> Math.abs(metric.of(each)))
                .thenComparingLong(each -> metric.of(each) == 0 ? Math.abs(each.instructions()) : 0)
                .reversed();
        return rows.stream().sorted(Comparator.comparing(counts, order)).toList();
    }

    private Table types(List<TypeGrowth> types) {
        Table table = table(TYPE_METRICS, "type");
        largestFirst(types, TypeGrowth::more, Metric.BLOCKS)
                .forEach(growth ->
                        addRow(table, TYPE_METRICS, growth.more(), MetricWords::signed, Cells.type(growth.type())));
        return table;
    }

    private static Content costliest(Measured measured, MetricId metric) {
        Comparator<Causes.MethodCost> byCost = Comparator.comparingLong(method -> metric.of(method.now()));
        List<Causes.MethodCost> methods = measured.causes().topMethods().stream()
                // most methods have none of a further metric, and would only fill up the table
                .filter(method -> MetricId.standard().contains(metric) || metric.of(method.now()) != 0)
                .sorted(byCost.reversed().thenComparing(Causes.MethodCost::method))
                .limit(MAX_COSTLIEST)
                .toList();
        MethodTables tables = new MethodTables(measured.metrics(), measured.messages());
        List<MetricId> columns = columns(
                MetricFormatter.primaryAnd(measured.metrics(), metric::equals), methods, Causes.MethodCost::now);
        Table table = table(columns, "method");
        methods.forEach(method ->
                tables.addRow(table, columns, method.now(), MetricWords::value, Cells.method(method.method())));
        String hint =
                measured.comesFromTest() || measured.judgement().baseline().isPresent()
                        ? ""
                        : " (--baseline shows which grew)";
        return new Content().labelled("Most expensive methods, per message" + hint + ":", table);
    }

    private static Table table(List<MetricId> columns, String nameHeading) {
        Table table = Table.light().listing(nameHeading);
        table.header().numbers(columns, MetricWords::scaledName).text(nameHeading);
        return table;
    }

    // A method usually changes in one metric only; plain zeros let that one stand out.
    private void addRow(
            Table table,
            List<MetricId> columns,
            Counts counts,
            BiFunction<MetricId, Amount, String> format,
            Text name) {
        Table.Row row = table.row();
        for (MetricId metric : columns) {
            Amount amount = MetricWords.scaled(metric, new Amount(metric.of(counts), messages));
            row.numbers(amount.difference() == 0 ? "0" : format.apply(metric, amount));
        }
        row.add(Cell.text(name));
    }
}
