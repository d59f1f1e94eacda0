package dev.postage.report.document.text;

import dev.postage.report.cost.MetricId;
import dev.postage.report.document.Account;
import dev.postage.report.document.Measured;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.Movement;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the verdict of a scenario: {@code pass (2 limits)}, {@code broke 1 limit}. */
public final class VerdictFormatter {
    private static final int MAX_NAMED = 3;

    private VerdictFormatter() {}

    /** The verdict, and how many limits were held or broken. */
    public static String of(Measured measured) {
        if (Account.of(measured) == Account.Result.ACCEPTED) {
            return "accepted";
        }
        return switch (measured.verdict()) {
            case PASS -> UncheckedLimits.nothingChecked(measured) ? "not checked" : "pass" + held(measured);
            case IMPROVED -> "improved" + held(measured);
            case BREACH ->
                "broke " + LimitFormatter.counted(measured.judgement().limits(Outcome.BROKEN));
            case NO_BASELINE -> "no baseline";
            case NOT_EXACT -> isUndecided(measured) ? "undecided" : "not exact";
            case NOT_COMPARABLE -> "not comparable";
        };
    }

    /** Counts rows by their results: {@code 41 pass, 2 not checked}. */
    public static String sums(Stream<Account.Result> rows) {
        Map<Account.Result, Long> counts =
                rows.collect(Collectors.groupingBy(row -> row, TreeMap::new, Collectors.counting()));
        if (counts.isEmpty()) {
            return "nothing measured";
        }
        return counts.keySet().equals(Set.of(Account.Result.NO_LIMITS))
                ? "no limits"
                : counts.entrySet().stream()
                        .map(count -> Numbers.whole(count.getValue()) + " " + afterNumber(count.getKey()))
                        .collect(Collectors.joining(", "));
    }

    private static String afterNumber(Account.Result result) {
        return switch (result) {
            case PASS -> "pass";
            case IMPROVED -> "improved";
            case NOTICE -> "with a notice";
            case ACCEPTED -> "accepted";
            case OVER_LIMIT -> "over a limit";
            case NOT_CHECKED -> "not checked";
            case NO_LIMITS -> "without limits";
            case UNDECIDED -> "undecided";
            case NOT_EXACT -> "not exact";
            case NOT_COMPARABLE -> "not comparable";
            case NO_BASELINE -> "without baseline";
            case FAILED -> "failed";
        };
    }

    /** The verdict, followed by {@link #mixed} if that applies. */
    public static String withMovement(Measured measured) {
        return of(measured) + mixed(measured).map(both -> "; " + both).orElse("");
    }

    /** For example {@code socket writes grew, instructions fell}; empty unless metrics moved in both directions. */
    public static Optional<String> mixed(Measured measured) {
        return measured.metricDetails()
                .movement()
                .filter(Movement::isMixed)
                .map(both -> names(both.higher(), measured) + " grew, " + names(both.lower(), measured) + " fell");
    }

    /** The metrics with a broken limit come first, so that they are never cut off. */
    private static String names(List<MetricId> metrics, Measured measured) {
        List<MetricId> broken = MetricFormatter.broken(measured);
        List<String> names = metrics.stream()
                .sorted(Comparator.comparing((MetricId metric) -> !broken.contains(metric))
                        .thenComparing(MetricWords.ORDER))
                .map(MetricWords::scaledName)
                .toList();
        return names.size() <= MAX_NAMED + 1
                ? PlainText.enumerated(names)
                : PlainText.abridged(names, ", ", MAX_NAMED, "metric");
    }

    /** Whether a limit lies between the lowest and the highest measured value. */
    public static boolean isUndecided(Measured measured) {
        return Account.of(measured) == Account.Result.UNDECIDED;
    }

    private static String held(Measured measured) {
        List<LimitCheck> held = measured.judgement().limits(Outcome.HELD);
        return held.isEmpty() ? " (no limit)" : " (" + LimitFormatter.counted(held) + ")";
    }
}
