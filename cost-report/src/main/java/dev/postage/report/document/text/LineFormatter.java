package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
import dev.postage.report.result.Amounts;
import dev.postage.report.result.Measured;
import dev.postage.report.runs.LineCost;
import dev.postage.report.verdict.Culprits;
import dev.postage.report.verdict.LargeGrowth;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats source lines with their cost: {@code Tariff.fee(Tariff.java:42) calls String.matches: +15 objects, +2,400 instructions}. */
public final class LineFormatter {
    /** The rarer a metric, the more it says about the line. */
    private static final List<MetricType> LAST =
            List.of(MetricType.OBJECTS, MetricType.BYTES, MetricType.INSTRUCTIONS, MetricType.TIME);

    private static final int MAX_METRICS = 3;

    /** What a terminal has left for a line after its indent. */
    private static final int WIDTH = 116;

    /** A net change of at least this share of a line's growth would only repeat that line. */
    private static final int SIMILAR_PERCENT = 90;

    private LineFormatter() {}

    /** One of a scenario's culprits, in one line. The result must be escaped before it is printed. */
    public static String culprit(Measured measured, LineCost line) {
        return line.position() + afterPosition(measured, measured.culprits(), line);
    }

    /** What follows the position of one of these culprits. Further metrics are left out if they would need a second line. */
    public static String afterPosition(Measured measured, Culprits culprits, LineCost line) {
        long messages = culprits.cold() ? 1 : measured.messages();
        Function<MetricId, Amount> cost = metric -> new Amount(metric.of(line.counts()), messages);
        for (int most = MAX_METRICS; ; most--) {
            Stream<MetricId> metrics = shown(measured, culprits, line).limit(most);
            String text = description(line) + ": " + amounts(metrics, cost, culprits.compared());
            if (most == 1 || PlainText.width(line.position() + text) <= WIDTH) {
                return text;
            }
        }
    }

    /** What follows the position of a line whose counts are a change, in the standard metrics that it has moved. */
    public static String change(LineCost line, long messages) {
        Stream<MetricId> moved = MetricId.standard().stream().filter(metric -> metric.of(line.counts()) != 0);
        return description(line) + ": "
                + amounts(moved, metric -> new Amount(metric.of(line.counts()), messages), true);
    }

    /** The metric that these culprits are ranked by. */
    public static MetricId leadingMetric(Measured measured, Culprits culprits) {
        Stream<MetricId> limited = Breaches.ranked(measured).stream()
                .map(check -> check.limit().measure())
                .filter(measure -> measure.phase() == Phase.COLD)
                .map(Measure::id);
        Stream<MetricId> noticed = measured.metricDetails().notices().stream()
                .filter(growth -> growth.part() == LargeGrowth.Part.STARTUP)
                .map(LargeGrowth::metric);
        return Stream.concat(limited, noticed)
                .filter(_ -> culprits.cold())
                .findFirst()
                .orElseGet(() -> Breaches.leadingMetric(measured));
    }

    /** The description after a space; empty if there is none. */
    public static String description(LineCost line) {
        return line.description().isEmpty() ? "" : " " + line.description();
    }

    /** What costs most in a line, for a column of a table. */
    public static String mainCost(LineCost line) {
        return line.description().isEmpty() ? "its own instructions" : line.description();
    }

    /** The change of the whole message in the metrics that are shown for a line, if savings elsewhere offset much of its growth. */
    public static Optional<String> netChange(Measured measured, LineCost line) {
        Culprits culprits = measured.culprits();
        if (measured.before().isEmpty() || !culprits.compared() || culprits.cold()) {
            return Optional.empty();
        }
        Amounts before = measured.before().get();
        List<MetricId> metrics = shown(measured, culprits, line)
                .filter(before.metrics()::contains)
                .toList();
        Function<MetricId, Amount> net = metric -> measured.steady().of(metric).minus(before.of(metric));
        for (MetricId metric : metrics) {
            long growth = metric.of(line.counts());
            if (growth > 0 && net.apply(metric).difference() * 100 < growth * SIMILAR_PERCENT) {
                return Optional.of(amounts(metrics.stream(), net, true));
            }
        }
        return Optional.empty();
    }

    private static String amounts(Stream<MetricId> metrics, Function<MetricId, Amount> cost, boolean signed) {
        return metrics.map(metric -> amount(metric, cost.apply(metric), signed)).collect(Collectors.joining(", "));
    }

    private static Stream<MetricId> shown(Measured measured, Culprits culprits, LineCost line) {
        boolean signed = culprits.compared();
        MetricId leading = leadingMetric(measured, culprits);
        return Stream.concat(
                        MetricFormatter.broken(measured).stream(),
                        Stream.of(leading, Metric.BLOCKS, Metric.INSTRUCTIONS))
                .distinct()
                .filter(metric -> metric.of(line.counts()) != 0)
                .filter(metric -> metric.type() != MetricType.LOCKS_INSTRUCTIONS
                        || metric.equals(leading)
                        || line.counts().instructions() == 0)
                .sorted(Comparator.comparing((MetricId metric) -> !metric.equals(leading))
                        .thenComparingInt(metric -> LAST.indexOf(metric.type())))
                .filter(metric -> !metric.type().isTime() || metric.equals(leading))
                .limit(signed || MetricFormatter.broken(measured).contains(leading) ? MAX_METRICS : 1);
    }

    private static String amount(MetricId metric, Amount amount, boolean signed) {
        String plus = signed ? "+" : "";
        String sign = amount.difference() < 0 ? "-" : plus;
        Amount size = MetricWords.scaled(metric, new Amount(Math.abs(amount.difference()), amount.messages()));
        return sign
                + (metric.type().isTime()
                        ? MetricWords.named(metric, Durations.of(size))
                        : MetricWords.counted(Numbers.brief(size), MetricWords.scaledName(metric)));
    }
}
