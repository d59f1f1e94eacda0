package dev.postage.report.watch.output;

import dev.postage.agent.counts.HandlerRow;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.runs.Counts;
import dev.postage.report.watch.costs.ServiceTotals;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes totals in Prometheus's text format. Each JVM has its own series: a sum would fall whenever one of them restarts, and {@code rate}
 * would mistake the rest for new work.
 *
 * <p>This query gives the SQL statements per request across all JVMs:
 *
 * <pre>{@code
 * sum by (request) (rate(postage_request_sql_statements_total[5m]))
 *   / sum by (request) (rate(postage_requests_total[5m]))
 * }</pre>
 */
public final class PrometheusText {
    /** By metric name, because the samples of a metric must be adjacent. */
    private final Map<String, StringBuilder> families = new TreeMap<>();

    private PrometheusText() {}

    /** The text for some JVMs, each under the value of its label {@code jvm}. */
    public static String of(Map<String, ServiceTotals> jvms) {
        PrometheusText text = new PrometheusText();
        jvms.forEach((jvm, totals) -> text.add(label("jvm", jvm), totals));
        return String.join("", text.families.values());
    }

    private void add(String jvm, ServiceTotals totals) {
        List<MetricId> metrics = MetricId.standardAnd(totals.metrics());
        Map<String, Long> outcomes = new TreeMap<>();
        totals.requests().forEach((name, row) -> {
            // with the row of a handler, a sum over all series would count its work twice
            if (!HandlerRow.is(name)) {
                request(jvm + "," + label("request", name), row, metrics);
                addOutcomes(name, row, outcomes);
            }
        });
        outcomes.forEach((labels, count) ->
                sample("request_outcomes_total", "Requests, messages and jobs by outcome.", jvm + "," + labels, count));
        totals.background()
                .forEach((name, cost) -> counters(
                        "background", "Work outside requests", jvm + "," + label("threads", name), metrics, cost));
    }

    private void request(String labels, ServiceTotals.Row row, List<MetricId> metrics) {
        ServiceTotals.Runs all = row.all();
        sample("requests_total", "Requests, messages and jobs that have ended.", labels, all.count());
        sample("requests_failed_total", "Requests, messages and jobs that have failed.", labels, row.failed());
        if (row.counted()) {
            counters("request", "Cost of requests", labels, metrics, all.total());
            String help = "One-time work in the cost of requests";
            counters("request_one_time", help, labels, MetricId.standard(), all.oneTime());
            if (row.later().count() > 0) {
                row.later().highest().ifPresent(highest -> maxima(labels, highest));
            }
        }
    }

    /**
     * Joins each row with that of its failures. Both outcomes always have a series, so that their ratio is never
     * missing.
     */
    private static void addOutcomes(String name, ServiceTotals.Row row, Map<String, Long> counts) {
        String request = label("request", name.replaceFirst(Pattern.quote(ServiceCounts.FAILED) + "$", ""));
        counts.merge(request + "," + label("outcome", "failure"), row.failed(), Long::sum);
        counts.merge(request + "," + label("outcome", "success"), row.all().count() - row.failed(), Long::sum);
    }

    private void counters(String prefix, String help, String labels, List<MetricId> metrics, Counts cost) {
        for (MetricId metric : metrics) {
            boolean micros = metric.type() == MetricType.WAIT_MICROS;
            sample(
                    prefix + "_" + name(metric.type()) + "_total",
                    help + ": " + (micros ? "seconds of waiting" : metric.type().plural()) + ".",
                    metric.type().onRequest() ? labels + "," + label("method", argument(metric)) : labels,
                    BigDecimal.valueOf(metric.of(cost), micros ? 6 : 0));
        }
    }

    private static String argument(MetricId metric) {
        return metric.label()
                .substring(metric.label().indexOf('(') + 1, metric.label().length() - 1);
    }

    private void maxima(String labels, Counts highest) {
        for (MetricId metric : MetricId.standard()) {
            String help = "Highest cost of any request after the first: "
                    + metric.type().plural() + ".";
            sample("request_max_" + name(metric.type()), help, labels, metric.of(highest));
        }
    }

    /** Prometheus expects a base unit, at the end of the name. */
    private static String name(MetricType type) {
        return switch (type) {
            case OBJECTS -> "allocated_objects";
            case BYTES -> "allocated_bytes";
            case WAIT_MICROS -> "wait_seconds";
            default -> type.key().replaceFirst("bytes\\.(\\w+)", "$1.bytes").replace('.', '_');
        };
    }

    private void sample(String suffix, String help, String labels, Number value) {
        String name = "postage_" + suffix;
        String type = name.endsWith("_total") ? "counter" : "gauge";
        String head = "# HELP " + name + " " + help + "\n# TYPE " + name + " " + type + "\n";
        families.computeIfAbsent(name, _ -> new StringBuilder(head)).append(name + "{" + labels + "} " + value + "\n");
    }

    private static String label(String name, String value) {
        return value.codePoints().mapToObj(PrometheusText::escaped).collect(Collectors.joining("", name + "=\"", "\""));
    }

    /**
     * Escapes a character. Other control characters are spelt out, so that they cannot reach a terminal and different
     * names stay different.
     */
    private static String escaped(int codePoint) {
        String character = Character.toString(codePoint);
        return switch (codePoint) {
            case '\\', '"' -> "\\" + character;
            case '\n' -> "\\n";
            default -> PlainText.printable(character).equals(character) ? character : "<U+%04X>".formatted(codePoint);
        };
    }
}
