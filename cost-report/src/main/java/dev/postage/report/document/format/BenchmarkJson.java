package dev.postage.report.document.format;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.suite.RunCosts;
import dev.postage.report.document.text.MethodNames;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.result.Certainty;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.result.TestSuite;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Renders a report for the tools that plot costs over time, with one value for each metric of each scenario, test and
 * listener. A metric that is counted without being asked for, other than the standard three, is left out while it is
 * zero. Each text ends with a line feed.
 */
public final class BenchmarkJson {
    private BenchmarkJson() {}

    /**
     * One value of one series.
     *
     * @param per what the value is the cost of
     * @param range present if the cost varies
     */
    private record Value(String row, MetricId metric, String per, Amount amount, Optional<Certainty.Range> range) {}

    private record Point(
            String name,
            String unit,
            BigDecimal value,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> range) {}

    private record Variant(Map<String, Map<String, BigDecimal>> measures) {}

    /** The format {@code customSmallerIsBetter} of {@code github-action-benchmark}. */
    public static String render(Result report) {
        List<Point> points = new ArrayList<>();
        for (Value value : values(report)) {
            MetricId metric = value.metric();
            // the name identifies a series that users have stored, so it keeps the label
            points.add(new Point(
                    value.row() + " " + metric.label(),
                    (metric.type().isTime() ? "estimated ns" : metric.type().key()) + "/" + value.per(),
                    number(value.amount()),
                    value.range()
                            .map(range -> Numbers.perMessage(range.highest()
                                    .of(metric)
                                    .minus(range.lowest().of(metric))))));
        }
        return text(points);
    }

    /** Version 1 of the Bencher Metric Format. */
    public static String forBencher(Result report) {
        Map<String, List<Variant>> benchmarks = new LinkedHashMap<>();
        for (Value value : values(report)) {
            MetricId metric = value.metric();
            Map<String, BigDecimal> numbers = new LinkedHashMap<>(Map.of("value", number(value.amount())));
            value.range().ifPresent(range -> {
                numbers.put("min", number(range.lowest().of(metric)));
                numbers.put("max", number(range.highest().of(metric)));
            });
            // Bencher skips a measure whose name has over 64 characters, which a method's can have
            boolean ofMethod = metric.type().onRequest();
            benchmarks
                    .computeIfAbsent(
                            value.row() + (ofMethod ? " " + metric.label() : ""),
                            _ -> List.of(new Variant(new LinkedHashMap<>())))
                    .getFirst()
                    .measures()
                    .put(ofMethod ? metric.type().key() : metric.displayName(), numbers);
        }
        return text(benchmarks);
    }

    private static List<Value> values(Result report) {
        List<Value> values = new ArrayList<>();
        for (Measured measured : report.measured()) {
            for (MetricId metric :
                    MetricFormatter.primaryAnd(measured.metrics(), each -> isOrWasAboveZero(measured, each))) {
                Optional<Certainty.Range> range = measured.certainty()
                        .range()
                        .filter(both ->
                                both.lowest().has(metric) && both.highest().has(metric));
                values.add(new Value(
                        measured.name(), metric, "message", measured.steady().of(metric), range));
            }
        }
        report.suites().forEach(suite -> suite.tests().forEach(test -> addTest(suite, test, values)));
        return values;
    }

    /**
     * Whether a metric is above zero now or in the baseline. A series that falls to zero gets that last point, if a
     * baseline shows the fall.
     */
    private static boolean isOrWasAboveZero(Measured measured, MetricId metric) {
        return Stream.concat(Stream.of(measured.steady().of(metric)), MetricFormatter.before(measured, metric).stream())
                .anyMatch(amount -> amount.difference() > 0);
    }

    private static void addTest(TestSuite suite, TestSuite.Test test, List<Value> values) {
        String name =
                suite.withLabel(test.method().className().isEmpty() ? test.name() : MethodNames.of(test.method()));
        RunCosts runs = test.later().orElse(test.first());
        for (MetricId metric : MetricFormatter.primaryAnd(suite.metrics(), each -> each.of(runs.total()) > 0)) {
            values.add(new Value(name, metric, "run", runs.mean(metric), Optional.empty()));
        }
    }

    private static BigDecimal number(Amount amount) {
        return Numbers.value(amount).stripTrailingZeros();
    }

    private static String text(Object json) {
        return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(json) + "\n";
    }
}
