package dev.postage.report.document.text;

import dev.postage.report.result.Amounts;
import dev.postage.report.result.Judgement.Earlier;
import dev.postage.report.result.Judgement.Word;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says which limits on growth were not checked, and what grew regardless. */
public final class UncheckedLimits {
    private UncheckedLimits() {}

    /** A line for each scenario that passed with unchecked limits. */
    public static List<String> notes(Result report) {
        return report.measured().stream()
                .flatMap(measured -> note(measured).map(note -> measured.name() + " " + note).stream())
                .toList();
    }

    /**
     * The note on one scenario's unchecked limits, to follow its name; empty if it did not pass or every limit was
     * checked.
     */
    private static Optional<String> note(Measured measured) {
        List<LimitCheck> unchecked = unchecked(measured);
        boolean nothingChecked = measured.verdict() == Word.NOT_CHECKED;
        if ((measured.verdict() != Word.PASS && !nothingChecked) || unchecked.isEmpty()) {
            return Optional.empty();
        }
        String limits = "was NOT CHECKED against " + LimitFormatter.counted(unchecked);
        if (measured.judgement().baseline().isEmpty()) {
            return Optional.of(limits + " on growth, because there is no baseline to compare with.");
        }
        // for another platform or another date, PlatformNotes or ClockNotes gives the reason
        Earlier baseline = measured.judgement().baseline().get();
        boolean lacksSpread = (baseline.otherBuild().isEmpty() && !baseline.dateCorrected()) || nothingChecked;
        return measured.before()
                .filter(_ -> lacksSpread)
                .map(before -> limits + ": it is declared to vary, and its spread in "
                        + measured.judgement().baselineName()
                        + " is unknown. " + growth(measured.steady(), before)
                        + " Save the baseline again with --varies or 'expect: varies'"
                        + " in effect, or set a limit on growth.");
    }

    /** One line that counts the unchecked limits of the scenarios that have no {@link #note}; empty if there are none. */
    public static List<String> others(Result report) {
        List<LimitCheck> unchecked = report.measured().stream()
                .filter(measured -> note(measured).isEmpty())
                .flatMap(measured -> unchecked(measured).stream())
                .toList();
        return unchecked.isEmpty()
                ? List.of()
                : List.of(
                        LimitFormatter.counted(unchecked) + " on growth not checked: there is no comparable baseline.");
    }

    private static List<LimitCheck> unchecked(Measured measured) {
        return measured.judgement().limits(Outcome.UNCHECKED).stream()
                .filter(check -> !check.undecided())
                .toList();
    }

    private static String growth(Amounts now, Amounts before) {
        String grown = now.metrics().stream()
                .filter(before::has)
                .filter(metric ->
                        now.of(metric).difference() > before.of(metric).difference())
                .filter(metric -> !metric.type().isTime()
                        || !Durations.of(now.of(metric)).equals(Durations.of(before.of(metric))))
                .map(metric -> MetricWords.name(metric) + " from " + MetricWords.value(metric, before.of(metric))
                        + " to " + MetricWords.value(metric, now.of(metric)))
                .collect(Collectors.joining(", "));
        return grown.isEmpty() ? "Nothing grew." : "Per message, these grew: " + grown + ".";
    }
}
