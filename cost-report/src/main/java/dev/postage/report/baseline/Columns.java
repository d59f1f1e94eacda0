package dev.postage.report.baseline;

import dev.postage.report.baseline.syntax.Escapes;
import dev.postage.report.baseline.syntax.Fields;
import dev.postage.report.baseline.syntax.Line;
import dev.postage.report.baseline.syntax.PerMessageFormat;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.Counts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * How counts are written in a file: {@code 2145 12 360 calls(a.B#c)=2}. The standard metrics have a column each, in the
 * order that the file's {@code columns} line gives. Any other metric is written by name, and only if it is not zero. A
 * {@code metrics} line lists those that were measured, which distinguishes a zero from a metric that was not measured.
 *
 * @param positional the metrics that have a column
 * @param named the other metrics that were measured
 */
record Columns(List<MetricId> positional, List<MetricId> named) {
    /** The columns that are written. */
    static final Columns STANDARD = new Columns(MetricId.standard(), List.of());

    /** Reads the {@code columns} line. */
    static Columns parse(Line line) {
        Fields fields = line.fields();
        List<MetricId> metrics = fields.word().equals("columns") ? metrics(fields) : List.of();
        if (metrics.size() != STANDARD.positional.size() || !metrics.containsAll(STANDARD.positional)) {
            throw line.damaged("expected '" + STANDARD.line() + "' but found " + Line.quote(line.text()));
        }
        return new Columns(metrics, List.of());
    }

    /** Reads the remaining fields as names of metrics. */
    static List<MetricId> metrics(Fields fields) {
        List<MetricId> metrics = new ArrayList<>();
        while (fields.hasNext()) {
            metrics.add(metric(fields.name(), fields.line()));
        }
        return metrics;
    }

    /** Refuses a metric that this release does not know, because saving the file again would lose it. */
    static MetricId metric(String name, Line line) {
        return MetricId.parse(name)
                .orElseThrow(() -> line.unsupported("this release does not know the metric " + Line.quote(name)));
    }

    /** The same columns for a result with these metrics. */
    Columns measuring(List<MetricId> metrics) {
        return new Columns(
                positional,
                metrics.stream().filter(metric -> !positional.contains(metric)).toList());
    }

    /** All metrics that were measured, the standard ones first. */
    List<MetricId> measured() {
        return MetricId.standardAnd(named.stream().map(MetricId::label).toList());
    }

    /** The {@code columns} line. */
    String line() {
        return positional.stream().map(MetricId::label).collect(Collectors.joining(" ", "columns ", ""));
    }

    /** The fields of the {@code metrics} line. */
    List<String> names() {
        return named.stream().map(metric -> Escapes.escape(metric.label())).toList();
    }

    /** A total per message: its columns, then the other metrics. */
    String format(Counts total, long messages) {
        return formatPositional(total, messages) + formatNamed(total, messages);
    }

    /** The columns of a total, per message. */
    String formatPositional(Counts total, long messages) {
        return positional.stream()
                .map(metric -> PerMessageFormat.format(metric.of(total), messages))
                .collect(Collectors.joining(" "));
    }

    /** The other metrics of a total, per message, each after a space. */
    String formatNamed(Counts total, long messages) {
        return named.stream()
                .filter(metric -> metric.of(total) != 0)
                .map(metric -> " " + Escapes.escape(metric.label()) + "="
                        + PerMessageFormat.format(metric.of(total), messages))
                .collect(Collectors.joining());
    }

    /** Reads what {@link #format} writes. */
    Counts read(Fields fields, long messages) {
        return readNamed(fields, messages, readPositional(fields, messages));
    }

    /** Reads what {@link #formatPositional} writes. */
    Counts readPositional(Fields fields, long messages) {
        Counts total = Counts.ZERO;
        for (MetricId metric : positional) {
            String word = fields.hasNext() ? fields.word() : "";
            if (word.isEmpty() || word.contains("=")) {
                throw fields.damaged(Line.quote(fields.line().text()) + " is missing a field: " + expected());
            }
            total = total.plus(metric.counts(PerMessageFormat.parse(word, messages, fields.line())));
        }
        return total;
    }

    /** Reads the remaining fields, which {@link #formatNamed} writes, into the counts of the columns. */
    Counts readNamed(Fields fields, long messages, Counts columns) {
        Counts total = columns;
        while (fields.hasNext()) {
            String field = fields.name();
            int equals = field.lastIndexOf('=');
            if (equals < 0) {
                throw fields.damaged(Line.quote(field) + " is one field too many: " + expected());
            }
            MetricId metric = listed(field.substring(0, equals), fields.line());
            if (metric.of(total) != 0) {
                throw fields.damaged(Line.quote(metric.label()) + " occurs twice in this line");
            }
            long value = PerMessageFormat.parse(field.substring(equals + 1), messages, fields.line());
            total = total.plus(metric.counts(value));
        }
        return total;
    }

    /** The metric with this label, which the {@code metrics} line must list. */
    MetricId listed(String label, Line line) {
        return named.stream()
                .filter(metric -> metric.label().equals(label))
                .findFirst()
                .orElseThrow(() ->
                        line.damaged(Line.quote(label) + " has a count here, but is not listed in a 'metrics' line"));
    }

    private String expected() {
        return positional.stream()
                .map(MetricId::label)
                .collect(Collectors.joining(", ", "expected one number each for ", ""));
    }
}
