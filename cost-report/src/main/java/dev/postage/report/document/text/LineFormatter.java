package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.lines.LineCost;
import dev.postage.report.document.Measured;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats source lines with their cost: {@code Tariff.fee(Tariff.java:42) calls String.matches: +15 objects, +2,400 instructions}. */
public final class LineFormatter {
    /** The rarer a metric, the more it says about the line. */
    private static final List<MetricType> LAST =
            List.of(MetricType.OBJECTS, MetricType.BYTES, MetricType.INSTRUCTIONS, MetricType.TIME);

    private static final int MAX_METRICS = 3;

    private LineFormatter() {}

    /** One of a scenario's culprits, in one line. The result must be escaped before it is printed. */
    public static String culprit(Measured measured, LineCost line) {
        return line.position() + afterPosition(measured, line);
    }

    /** What follows the position in {@link #culprit}. */
    public static String afterPosition(Measured measured, LineCost line) {
        return description(line) + ": " + amounts(measured, line);
    }

    /** The description after a space; empty if there is none. */
    public static String description(LineCost line) {
        return line.description().isEmpty() ? "" : " " + line.description();
    }

    private static String amounts(Measured measured, LineCost line) {
        boolean signed = measured.culprits().compared();
        long messages = measured.culprits().cold() ? 1 : measured.messages();
        MetricId leading = Breaches.leadingMetric(measured);
        return Stream.concat(
                        MetricFormatter.broken(measured).stream(),
                        Stream.of(leading, Metric.BLOCKS, Metric.INSTRUCTIONS))
                .distinct()
                .filter(metric -> metric.of(line.counts()) != 0)
                .sorted(Comparator.comparing((MetricId metric) -> !metric.equals(leading))
                        .thenComparingInt(metric -> LAST.indexOf(metric.type())))
                .filter(metric -> !metric.type().isTime() || metric.equals(leading))
                .limit(signed || MetricFormatter.broken(measured).contains(leading) ? MAX_METRICS : 1)
                .map(metric -> amount(metric, new Amount(metric.of(line.counts()), messages), signed))
                .collect(Collectors.joining(", "));
    }

    private static String amount(MetricId metric, Amount amount, boolean signed) {
        String sign = amount.difference() < 0 ? "-" : signed ? "+" : "";
        Amount size = MetricWords.scaled(metric, new Amount(Math.abs(amount.difference()), amount.messages()));
        return sign
                + (metric.type().isTime()
                        ? MetricWords.named(metric, Durations.of(size))
                        : MetricWords.counted(Numbers.brief(Numbers.value(size)), MetricWords.scaledName(metric)));
    }
}
