package dev.postage.report.document.text;

import dev.postage.report.result.Judgement;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.runs.Observations;
import dev.postage.report.runs.Observations.DateRead;
import dev.postage.report.verdict.LimitCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Notes on the date that each program read, and warnings where its clock matters. */
public final class ClockNotes {
    private static final int MAX_NAMES = 5;

    private ClockNotes() {}

    /**
     * One line for each date that programs read; empty if none did.
     *
     * @param relevant whether to cover the programs whose result the date could affect, or the others
     */
    public static List<String> dates(Result report, boolean relevant) {
        Function<Measured, Optional<String>> read = measured -> report.rows()
                .metadata(measured)
                .observations()
                .date()
                .filter(date -> couldMatter(measured, date) == relevant)
                .flatMap(ClockNotes::inWords);
        return grouped(report, read, (names, date) -> names + ": read " + date);
    }

    private static Optional<String> inWords(DateRead date) {
        return switch (date) {
            case DateRead.Unread _ -> Optional.empty();
            case DateRead.Fixed _ ->
                Optional.of("a fixed date, " + Observations.FIXED_DATE
                        + ". If its work depends on the date, add --clock real.");
            case DateRead.Real(Optional<String> reason) ->
                Optional.of("the real date" + reason.map(", "::concat).orElse("") + ".");
        };
    }

    /**
     * Whether the date deserves a note. A fixed date is the rule, so it is only worth a note if the lines show that the
     * program uses it.
     */
    private static boolean couldMatter(Measured measured, DateRead date) {
        Optional<Boolean> used = measured.sourceLines()
                .filter(lines -> !lines.costliest().isEmpty())
                .map(lines -> !lines.ignoresDate());
        return switch (date) {
            case DateRead.Unread _ -> false;
            case DateRead.Fixed _ -> used.orElse(false) && !BaselineNotes.keepsBaseline(measured);
            case DateRead.Real _ -> used.orElse(true) || !measured.certainty().exact();
        };
    }

    /** The warnings; empty if there are none. */
    public static List<String> warnings(Result report) {
        List<String> lines = new ArrayList<>(grouped(
                report,
                measured -> report.rows().metadata(measured).fingerprint().whyRealClock(),
                (names, why) -> "The clock of " + names + " was real, " + why + ": time-dependent work may vary."));

        lines.addAll(grouped(
                report,
                measured ->
                        Optional.of(measured).filter(ClockNotes::movedByDate).map(BaselineNotes::renewalOption),
                (names, option) -> names
                        + ": the baseline was recorded when Postage gave every program a fixed date. Its counts may"
                        + " differ with the real date, so whole runs are not compared. If the code is unchanged, save"
                        + " the baseline again with "
                        + option + "."));
        return lines;
    }

    private static boolean movedByDate(Measured measured) {
        if (measured.judgement()
                .baseline()
                .filter(Judgement.Earlier::dateCorrected)
                .isEmpty()) {
            return false;
        }
        return (measured.verdict() != Judgement.Word.PASS && measured.verdict() != Judgement.Word.NOT_CHECKED)
                || !measured.judgement().limits(LimitCheck.Outcome.UNCHECKED).isEmpty()
                || BaselineNotes.costDiffers(measured);
    }

    /** One line for all scenarios that have the same value. */
    private static List<String> grouped(
            Result report, Function<Measured, Optional<String>> valueOf, BiFunction<String, String, String> line) {
        List<String> lines = new ArrayList<>();
        ScenarioNotes.namesByValue(report, valueOf.andThen(Optional::stream))
                .forEach((value, names) ->
                        lines.add(line.apply(PlainText.abridged(names, ", ", MAX_NAMES, "scenario"), value)));
        return lines;
    }
}
