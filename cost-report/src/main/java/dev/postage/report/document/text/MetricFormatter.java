package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.result.Amounts;
import dev.postage.report.result.Certainty;
import dev.postage.report.result.Judgement;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.LimitCheck;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the metrics that a result has or shares with its baseline, and lists their values in a sentence. */
public final class MetricFormatter {
    private static final BigDecimal NOTABLE_RATIO = new BigDecimal("1.05");

    private MetricFormatter() {}

    /** Each metric after its value: {@code 310.0 instructions, 2.0 objects, 48.0 bytes}. */
    public static String list(List<MetricId> metrics, Function<MetricId, String> value) {
        return metrics.stream()
                .map(metric -> value.apply(metric) + " " + MetricWords.name(metric))
                .collect(Collectors.joining(", "));
    }

    /** The change of the primary metrics against the baseline: {@code +16.0 instructions, +1.0 objects, +32.0 bytes}. */
    public static String changes(Measured measured) {
        Amounts now = measured.steady();
        return list(
                primary(compared(measured)),
                metric -> Numbers.signed(
                        now.of(metric).minus(before(measured, metric).orElseThrow())));
    }

    /** The standard metrics and those that the user asked for. Reports show them even if they are zero. */
    public static List<MetricId> primary(List<MetricId> metrics) {
        return primaryAnd(metrics, _ -> false);
    }

    /** The {@linkplain #primary primary} metrics, followed by the others that pass a test. */
    public static List<MetricId> primaryAnd(List<MetricId> metrics, Predicate<MetricId> chosen) {
        return Stream.concat(
                        metrics.stream().filter(metric -> !metric.type().isBuiltIn()),
                        builtIn(metrics).stream().filter(chosen))
                .toList();
    }

    /** The built-in metrics beyond the standard three, in the order in which reports show them. */
    public static List<MetricId> builtIn(List<MetricId> metrics) {
        return metrics.stream()
                .filter(metric -> metric.type().isBuiltIn())
                .sorted(MetricWords.ORDER)
                .toList();
    }

    /** The built-in metrics of a message in words, except for time and other threads; the empty string if all are zero. */
    public static String inWords(Measured measured) {
        return inWords(measured, _ -> true);
    }

    /** The chosen built-in metrics of a message in words. */
    public static String inWords(Measured measured, Predicate<MetricId> chosen) {
        return MetricWords.list(
                builtIn(measured.metrics()).stream()
                        .filter(chosen)
                        .filter(metric ->
                                !metric.type().isTime() && !metric.type().isBackground())
                        .toList(),
                metric -> lowest(measured, metric),
                metric -> highest(measured, metric));
    }

    static Amount lowest(Measured measured, MetricId metric) {
        return valueOr(measured.certainty().range().map(Certainty.Range::lowest), measured, metric);
    }

    static Amount highest(Measured measured, MetricId metric) {
        return valueOr(measured.certainty().range().map(Certainty.Range::highest), measured, metric);
    }

    private static Amount valueOr(Optional<Amounts> amounts, Measured measured, MetricId metric) {
        return amounts.filter(known -> known.has(metric))
                .orElse(measured.steady())
                .of(metric);
    }

    /** The primary metrics of a report, followed by each other one that is above zero in some scenario. */
    public static List<MetricId> nonZero(Result report) {
        return primaryAnd(all(report), metric -> values(report, metric).anyMatch(value -> value.signum() > 0));
    }

    /** The primary metrics of a report, followed by each other one in which its scenarios differ by more than 5 %. */
    public static List<MetricId> distinguishing(Result report) {
        return primaryAnd(all(report), metric -> {
            List<BigDecimal> sorted =
                    values(report, metric).map(BigDecimal.ZERO::max).sorted().toList();
            return sorted.getLast().compareTo(sorted.getFirst().multiply(NOTABLE_RATIO)) > 0;
        });
    }

    private static Stream<BigDecimal> values(Result report, MetricId metric) {
        return report.measured().stream()
                .map(Measured::steady)
                .filter(steady -> steady.has(metric))
                .map(steady -> Numbers.value(steady.of(metric)));
    }

    /** The standard metrics, then each other metric that at least one scenario has. */
    private static List<MetricId> all(Result report) {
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

    /** The compared metrics that a report shows: the primary ones, and each other one that moved or broke a limit. */
    public static List<MetricId> comparedInReport(Measured measured) {
        List<MetricId> broken = broken(measured);
        return primaryAnd(
                compared(measured), metric -> measured.metricDetails().moved(metric) || broken.contains(metric));
    }

    /** The metrics of {@link #comparedInReport} whose cost per message differs from the baseline. */
    public static List<MetricId> changed(Measured measured) {
        List<MetricId> differing = measured.before()
                .map(before -> differing(measured.steady(), before))
                .orElse(List.of());
        return comparedInReport(measured).stream().filter(differing::contains).toList();
    }

    /** Whether a primary metric differs from the baseline, or no other one does. Otherwise {@link #changes} would mislead. */
    public static boolean primaryShowsChange(Measured measured) {
        List<MetricId> changed = changed(measured);
        return changed.isEmpty() || !primary(changed).isEmpty();
    }

    /** The metrics with a broken limit, in the order in which reports show them. */
    public static List<MetricId> broken(Measured measured) {
        return measured.judgement().limits(LimitCheck.Outcome.BROKEN).stream()
                .map(check -> check.limit().measure().id())
                .distinct()
                .sorted(MetricWords.ORDER)
                .toList();
    }

    /** The cost per message in the baseline; empty if that is not comparable or did not measure the metric. */
    public static Optional<Amount> before(Measured measured, MetricId metric) {
        if (metric.type().isTime() && TimeNotes.nativeChange(measured).isPresent()) {
            return Optional.empty();
        }
        return measured.before().filter(before -> before.has(metric)).map(before -> before.of(metric));
    }

    /** Whether there is no baseline, or one that was recorded without this metric. */
    public static boolean lacksBaseline(Measured measured, MetricId metric) {
        Optional<Judgement.Earlier> baseline = measured.judgement().baseline();
        return baseline.isEmpty()
                || baseline.get().steady().filter(before -> !before.has(metric)).isPresent();
    }

    /** The metrics that both have, with different values per message. */
    static List<MetricId> differing(Amounts now, Amounts before) {
        return now.metrics().stream()
                .filter(before::has)
                .filter(metric -> now.of(metric).compareTo(before.of(metric)) != 0)
                .toList();
    }
}
