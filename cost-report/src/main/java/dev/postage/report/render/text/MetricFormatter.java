package dev.postage.report.render.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.Amounts;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the metrics that a result has or shares with its baseline, and lists their values in a sentence. */
public final class MetricFormatter {
    private MetricFormatter() {}

    /** Each metric after its value: {@code 310.0 instructions, 2.0 objects, 48.0 bytes}. */
    public static String list(List<MetricId> metrics, Function<MetricId, String> value) {
        return metrics.stream()
                .map(metric -> value.apply(metric) + " " + metric.displayName())
                .collect(Collectors.joining(", "));
    }

    /** The change per message against the baseline: {@code +16.0 instructions, +1.0 objects, +32.0 bytes}. */
    public static String changes(Measured measured) {
        return list(
                compared(measured),
                metric -> Numbers.signed(measured.steady()
                        .of(metric)
                        .minus(before(measured, metric).orElseThrow())));
    }

    /** The standard metrics, then each other metric that at least one scenario has. */
    public static List<MetricId> all(ReportDocument report) {
        return Stream.concat(
                        MetricId.standard().stream(),
                        report.measured().stream().flatMap(measured -> measured.metrics().stream()))
                .distinct()
                .toList();
    }

    /** The metrics that were measured both now and in a comparable baseline; empty without such a baseline. */
    public static List<MetricId> compared(Measured measured) {
        return measured.metrics().stream()
                .filter(metric -> before(measured, metric).isPresent())
                .toList();
    }

    /** The {@linkplain #compared compared} metrics whose cost per message differs from the baseline. */
    public static List<MetricId> changed(Measured measured) {
        return measured.before()
                .map(before -> differing(measured.steady(), before))
                .orElse(List.of());
    }

    /** The cost per message in the baseline; empty if that is not comparable or did not measure the metric. */
    public static Optional<Amount> before(Measured measured, MetricId metric) {
        return measured.before().filter(before -> before.has(metric)).map(before -> before.of(metric));
    }

    /** Whether there is no baseline, or one that was recorded without this metric. */
    public static boolean lacksBaseline(Measured measured, MetricId metric) {
        return measured.judgement()
                .baseline()
                .map(baseline ->
                        baseline.steady().filter(before -> !before.has(metric)).isPresent())
                .orElse(true);
    }

    /** The metrics that both have, with different values per message. */
    static List<MetricId> differing(Amounts now, Amounts before) {
        return now.metrics().stream()
                .filter(before::has)
                .filter(metric -> now.of(metric).compareTo(before.of(metric)) != 0)
                .toList();
    }
}
