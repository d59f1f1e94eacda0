package dev.postage.report.document.section.suite;

import static dev.postage.report.document.section.suite.SuiteTables.steadyRuns;

import dev.postage.report.cost.Measure;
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
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.result.TestSuite;
import dev.postage.report.result.TestSuite.Test;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The tables of a suite's endpoints, listeners and jobs. */
final class RequestSections {
    private static final Map<MetricType, String> OPERATIONS =
            Map.of(MetricType.SQL_STATEMENTS, "SQL", MetricType.HTTP_CALLS, "HTTP calls");

    private final TestSuite suite;
    private final SuiteTables tables;
    private final List<Test> rows;
    private final List<MetricId> operations;

    /** For each row, the check of its growth in instructions, which compares like with like. */
    private final Map<String, TestSuite.Check> growth = new HashMap<>();

    RequestSections(TestSuite suite, SuiteTables tables) {
        this.suite = suite;
        this.tables = tables;
        this.rows = suite.tests().stream()
                .filter(test -> test.request().isPresent())
                .sorted(Comparator.comparing((Test row) -> row.later().isEmpty())
                        .thenComparingLong(row -> -steadyRuns(row).total().instructions()))
                .toList();
        this.operations = suite.metrics().stream()
                .filter(metric -> OPERATIONS.containsKey(metric.type()))
                .filter(metric ->
                        rows.stream().anyMatch(row -> metric.of(steadyRuns(row).total()) > 0))
                .sorted(MetricWords.ORDER)
                .toList();
        suite.limits().stream()
                .filter(check -> check.measure().equals(Measure.steady(Metric.INSTRUCTIONS))
                        && check.baseline().isPresent())
                .forEach(check -> growth.put(check.name() + check.descriptor(), check));
    }

    /** @param most how many rows each of the main tables has room for */
    List<Section> sections(Prominence prominence, int most) {
        if (rows.isEmpty()) {
            return List.of();
        }
        return List.of(
                table(false, most)
                        .toSection("Requests" + tables.label(), Tone.STRONG, prominence)
                        .withRemark("mean and maximum after the first, " + tables.measuredIn()),
                table(true, most).toSection("Failed requests" + tables.label(), Tone.WARNING, prominence),
                new Content()
                        .gap()
                        .add(tables.costs(rows, MetricId.standard()))
                        .toSection("First and later requests" + tables.label(), Tone.STRONG, Prominence.DETAIL));
    }

    private Content table(boolean failed, int most) {
        Table table = Table.light().listing("request");
        table.header().numbers("requests", "instructions", "max", "objects", "bytes");
        operations.forEach(metric -> table.header().numbers(OPERATIONS.get(metric.type()), "max"));
        comparedWith().ifPresent(baseline -> table.header().numbers("vs. " + baseline));
        table.header().text("request");
        rows.stream()
                .filter(row -> row.request().orElseThrow().failed() == failed)
                .forEach(row -> add(table.row(), row));
        return table.rows().isEmpty()
                ? new Content()
                : new Content().gap().firstRows(table.withoutEmptyColumns(), most);
    }

    private void add(Table.Row cells, Test row) {
        cells.numbers(Numbers.whole(SuiteTables.allRuns(row)))
                .numbers(
                        mean(row, Metric.INSTRUCTIONS),
                        max(row, Metric.INSTRUCTIONS),
                        mean(row, Metric.BLOCKS),
                        mean(row, Metric.BYTES));
        operations.forEach(metric -> cells.numbers(mean(row, metric), max(row, metric)));
        comparedWith().ifPresent(_ -> cells.numbers(change(row)));
        cells.add(Cell.text(name(row)));
    }

    /** A row's name, with its number of failures. An annotated listener has no separate row for its failures. */
    private Text name(Test row) {
        Text name = tables.name(row);
        if (row.endedByException() > 0 && !row.request().orElseThrow().failed()) {
            name = name.then(", " + Numbers.whole(row.endedByException()) + " failed");
        }
        return row.later().isEmpty() ? name.then(", first only") : name;
    }

    private Optional<String> comparedWith() {
        return suite.baseline().map(TestSuite.Comparison::name).filter(_ -> !growth.isEmpty());
    }

    private String change(Test row) {
        return Optional.ofNullable(growth.get(row.name() + row.method().descriptor()))
                .map(check ->
                        SuiteTables.change(check.actual(), check.baseline().orElseThrow()))
                .orElse("new");
    }

    private static String mean(Test row, MetricId metric) {
        return Numbers.brief(steadyRuns(row).mean(metric));
    }

    private static String max(Test row, MetricId metric) {
        return row.continued().isPresent()
                ? "-"
                : Numbers.whole(metric.of(steadyRuns(row).highest()));
    }
}
