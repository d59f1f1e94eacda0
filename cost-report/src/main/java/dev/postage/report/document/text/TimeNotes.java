package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.result.Judgement;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.result.TimeDetails;
import dev.postage.report.runs.time.Work;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Waiver;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Sentences about the estimate of time: its value, what it leaves out, and a limit that it waives. */
public final class TimeNotes {
    private static final MetricId TIME = MetricId.time();

    private static final int MAX_NAMED = 3;

    /** A native method that fewer messages call is taken for housekeeping. */
    private static final Amount REGULAR = new Amount(1, 2);

    /** Enough to notice if the other side has no such calls at all, as when every tenth message compresses a batch. */
    private static final Amount OCCASIONAL = new Amount(1, 20);

    private TimeNotes() {}

    /** For example {@code Estimated time: about 86 µs per message.}; empty without an estimate. */
    public static Optional<String> sentence(Measured measured) {
        return estimate(measured).map(time -> "Estimated time: " + time + " per message" + waiting(measured) + ".");
    }

    /** For example {@code about 86 µs}, or a range if the JVMs differ that much; empty without an estimate. */
    public static Optional<String> estimate(Measured measured) {
        return duration(measured).map(time -> "about " + time);
    }

    /** The {@link #estimate} without "about", for a column. */
    public static Optional<String> duration(Measured measured) {
        if (!measured.steady().has(TIME)) {
            return Optional.empty();
        }
        return Optional.of(
                Durations.range(MetricFormatter.lowest(measured, TIME), MetricFormatter.highest(measured, TIME)));
    }

    private static String waiting(Measured measured) {
        Amount micros = measured.steady().extra().get(MetricType.WAIT_MICROS.key());
        return micros == null || micros.difference() <= 0
                ? ""
                : ", not including " + Durations.ofMicros(micros) + " of waiting";
    }

    /** A line for each scenario that regularly calls native methods without a price. */
    public static List<String> unpriced(Result report, Predicate<Measured> rows) {
        return ScenarioNotes.namedIfSeveral(report, row -> rows.test(row) ? unpriced(row) : Optional.empty());
    }

    private static Optional<String> unpriced(Measured measured) {
        List<String> methods = measured.metricDetails().time().stream()
                .flatMap(time -> time.unpricedCalls().entrySet().stream())
                .filter(calls -> calls.getValue().compareTo(REGULAR) >= 0)
                .sorted(Map.Entry.<String, Amount>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                // the agent's catch-all for indirect calls names nothing that the reader could look at
                .filter(method -> !method.startsWith("("))
                .toList();
        return methods.isEmpty()
                ? Optional.empty()
                : Optional.of("The estimated time leaves out native code in "
                        + PlainText.abridged(methods, ", ", MAX_NAMED, "method") + ".");
    }

    /**
     * Says that native calls without a price have come or gone since the baseline; empty if they have not. One such
     * call can take longer than all that is counted, so no ratio of the two costs is known.
     */
    public static Optional<String> nativeChange(Measured measured) {
        Optional<TimeDetails.Part> calls = measured.metricDetails().time().stream()
                .flatMap(time -> time.work().stream())
                .filter(part -> part.kind().equals(Work.UNPRICED.key()))
                .findFirst();
        if (calls.isEmpty() || calls.get().baseline().isEmpty()) {
            return Optional.empty();
        }
        BigDecimal before = Numbers.value(calls.get().baseline().orElseThrow());
        BigDecimal now = Numbers.value(calls.get().quantity());
        Amount notable = before.signum() == 0 || now.signum() == 0 ? OCCASIONAL : REGULAR;
        if (now.subtract(before).abs().compareTo(Numbers.value(notable)) < 0) {
            return Optional.empty();
        }
        return Optional.of("uncounted native work " + (now.compareTo(before) > 0 ? "was added" : "has gone"));
    }

    /** A line for each scenario that has a {@link #nativeChange}. */
    public static List<String> nativeChanges(Result report) {
        return ScenarioNotes.namedIfSeveral(
                report,
                measured -> nativeChange(measured)
                        .map(change -> "The counts cannot show whether messages got faster or slower, because " + change
                                + "."));
    }

    /** A line for each scenario whose default limit on instructions is waived. */
    public static List<String> waivers(Result report) {
        return ScenarioNotes.namedIfSeveral(report, TimeNotes::waiver);
    }

    private static Optional<String> waiver(Measured measured) {
        for (LimitCheck check : measured.judgement().limits()) {
            if (check.waiver().isPresent() && !check.isWaivedBy(Waiver.ACCEPTED)) {
                return waiver(measured, check);
            }
        }
        return Optional.empty();
    }

    private static Optional<String> waiver(Measured measured, LimitCheck check) {
        Optional<Amount> before = MetricFormatter.before(measured, TIME);
        if (before.isPresent() && check.isWaivedBy(Waiver.FASTER)) {
            return Optional.of("Instructions grew by "
                    + FormattedLimitCheck.of(check).change().replace("+", "")
                    + ", but their default limit is waived because the estimated time clearly fell, from about "
                    + Durations.of(before.get()) + " to "
                    + Durations.of(measured.steady().of(TIME)) + ".");
        }
        // below a broken limit, "accepted" would read as a contradiction
        boolean broken = measured.verdict() == Judgement.Word.BREACH;
        return broken ? Optional.empty() : check.waiver().map(Waiver.Granted::sentence);
    }
}
