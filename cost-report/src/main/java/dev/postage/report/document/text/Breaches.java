package dev.postage.report.document.text;

import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.result.Judgement;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.Allowance;
import dev.postage.report.verdict.Bound;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.Severity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Ranks the broken limits of a scenario, and explains those that allowed more than they say. */
public final class Breaches {
    private Breaches() {}

    /** The scenarios whose verdict is a breach. */
    public static List<Measured> in(Result report) {
        return report.measured().stream()
                .filter(measured -> measured.verdict() == Judgement.Word.BREACH)
                .toList();
    }

    /** The broken limits, by their {@link Severity}. */
    public static List<LimitCheck> ranked(Measured measured) {
        return Severity.ranked(measured.judgement().limits(Outcome.BROKEN));
    }

    /** For each measure, the first of these ranked limits on its amount and the first on its class. */
    public static List<LimitCheck> strictest(List<LimitCheck> ranked) {
        Map<Map.Entry<Measure, Boolean>, LimitCheck> first = new LinkedHashMap<>();
        ranked.forEach(check -> first.putIfAbsent(
                Map.entry(check.limit().measure(), check.classes().isPresent()), check));
        return List.copyOf(first.values());
    }

    /**
     * The metric by which lines and methods are listed: the first broken one that is counted at a place in the code.
     * A leak is listed by the bytes that are allocated.
     */
    public static MetricId leadingMetric(Measured measured) {
        return ranked(measured).stream()
                .map(check -> check.limit().measure().id())
                .filter(metric -> metric.type().belongsToMethods())
                .findFirst()
                .orElse(Metric.BYTES);
    }

    /** A sentence on the limits that were widened because the counts vary; empty if there are none. */
    public static Optional<String> widened(List<LimitCheck> checks) {
        List<String> allowed = checks.stream()
                .filter(Breaches::isWidened)
                .map(check -> MetricWords.named(
                        check.limit().measure().id(),
                        FormattedLimitCheck.of(check).allowed()))
                .distinct()
                .toList();
        String start = "Counts vary, so limits start from the highest earlier value and cover the spread: they allow ";
        String sentence = start + PlainText.abridged(allowed, ", ", 2, "value") + ".";
        return allowed.isEmpty() ? Optional.empty() : Optional.of(sentence);
    }

    private static boolean isWidened(LimitCheck check) {
        Measure measure = check.limit().measure();
        if (!measure.equals(Measure.steady(measure.id())) || !(check.limit().bound() instanceof Bound.Growth growth)) {
            return false;
        }
        Optional<Allowance> stated = check.before().map(before -> Allowance.of(growth, before));
        return !FormattedLimitCheck.of(measure, check.actual(), check.before(), stated)
                .allowed()
                .equals(FormattedLimitCheck.of(check).allowed());
    }
}
