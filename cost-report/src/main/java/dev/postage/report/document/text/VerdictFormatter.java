package dev.postage.report.document.text;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.result.RowResult;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.Movement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts verdicts into a word, followed by a reason: {@code pass (2 limits)}, {@code cannot tell (no baseline)}. */
public final class VerdictFormatter {
    private static final int MAX_NAMED = 3;

    private VerdictFormatter() {}

    /** The words, in the order in which the last line of a report counts them. */
    private enum Word {
        PASS("pass"),
        NOTICE("notice"),
        FAIL("fail"),
        COUNTED("counted"),
        NEW("new"),
        EDITED("edited"),
        CANNOT_TELL("cannot tell");

        private final String text;

        Word(String text) {
            this.text = text;
        }

        String counted(long rows) {
            return this == NOTICE ? PlainText.counted(rows, text) : Numbers.whole(rows) + " " + text;
        }
    }

    /** The verdict of one row. */
    public static String of(Result.Entry row) {
        RowResult result = RowResult.of(row);
        return word(result).text + " (" + reason(result).orElseGet(() -> usualReason(result, (Measured) row)) + ")";
    }

    /** Counts rows by their verdicts: {@code 41 pass (improved: 1), 2 cannot tell (not checked)}. */
    public static String sums(Stream<RowResult> rows) {
        List<RowResult> all = rows.sorted().toList();
        if (all.isEmpty()) {
            return "nothing measured";
        }
        if (all.stream().allMatch(row -> row == RowResult.NO_LIMITS)) {
            return "counted, with no limit to check";
        }
        List<String> sums = new ArrayList<>();
        all.stream()
                .collect(Collectors.groupingBy(VerdictFormatter::word, TreeMap::new, Collectors.toList()))
                .forEach((word, same) -> sums.add(word.counted(same.size()) + reasons(same)));
        return String.join(", ", sums);
    }

    /** Lists the reasons of some rows in parentheses. A reason has a number unless it applies to all rows. */
    private static String reasons(List<RowResult> rows) {
        Map<String, Long> counts = new LinkedHashMap<>();
        rows.forEach(row -> reason(row).ifPresent(reason -> counts.merge(reason, 1L, Long::sum)));
        List<String> reasons = new ArrayList<>();
        counts.forEach(
                (reason, count) -> reasons.add(count == rows.size() ? reason : reason + ": " + Numbers.whole(count)));
        return reasons.isEmpty() ? "" : " (" + String.join(", ", reasons) + ")";
    }

    private static Word word(RowResult result) {
        return switch (result) {
            case PASS, IMPROVED -> Word.PASS;
            case NO_LIMITS -> Word.COUNTED;
            case NOTICE, ACCEPTED -> Word.NOTICE;
            case OVER_LIMIT, FAILED -> Word.FAIL;
            case NEW -> Word.NEW;
            case EDITED -> Word.EDITED;
            case NOT_CHECKED, UNDECIDED, NOT_EXACT, NOT_COMPARABLE, NO_BASELINE -> Word.CANNOT_TELL;
        };
    }

    /** Empty if the word has its usual reason, which the rest of the report spells out. */
    private static Optional<String> reason(RowResult result) {
        return switch (result) {
            case PASS, NOTICE, OVER_LIMIT, NEW, EDITED -> Optional.empty();
            case IMPROVED -> Optional.of("improved");
            case NO_LIMITS -> Optional.of("no limits");
            case ACCEPTED -> Optional.of("accepted");
            case FAILED -> Optional.of("error");
            case NOT_CHECKED -> Optional.of("not checked");
            case UNDECIDED, NOT_EXACT -> Optional.of("not exact");
            case NOT_COMPARABLE -> Optional.of("not comparable");
            case NO_BASELINE -> Optional.of("no baseline");
        };
    }

    private static String usualReason(RowResult result, Measured measured) {
        return switch (result) {
            case OVER_LIMIT ->
                "broke " + LimitFormatter.counted(measured.judgement().limits(Outcome.BROKEN));
            case NOTICE -> "cost grew";
            default -> LimitFormatter.counted(measured.judgement().limits(Outcome.HELD));
        };
    }

    /** The verdict, followed by {@link #mixed} if that applies. */
    public static String withMovement(Measured measured) {
        return of(measured) + mixed(measured).map(both -> "; " + both).orElse("");
    }

    /** For example {@code socket writes grew, instructions fell}; empty unless metrics moved in both directions. */
    public static Optional<String> mixed(Measured measured) {
        return measured.metricDetails().movement().filter(Movement::isMixed).map(both -> mixed(both, measured));
    }

    /** A gain in work comes first, unless a limit is broken. */
    private static String mixed(Movement both, Measured measured) {
        String grew = names(both.higher(), measured) + " grew";
        String fell = names(both.lower(), measured) + " fell";
        boolean gain = both.lower().contains(Metric.INSTRUCTIONS)
                && MetricFormatter.broken(measured).isEmpty();
        return gain ? fell + ", " + grew : grew + ", " + fell;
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
        return RowResult.of(measured) == RowResult.UNDECIDED;
    }
}
