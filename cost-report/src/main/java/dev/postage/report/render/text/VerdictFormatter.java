package dev.postage.report.render.text;

import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.Measured;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import java.util.List;

/** Formats the verdict of a scenario: {@code pass (2 limits)}, {@code broke 1 limit}. */
public final class VerdictFormatter {
    private VerdictFormatter() {}

    /** The verdict, and how many limits were held or broken. */
    public static String of(Measured measured) {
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

    /** Whether a limit lies between the lowest and the highest measured value. */
    public static boolean isUndecided(Measured measured) {
        return measured.verdict() == Word.NOT_EXACT
                && measured.judgement().limits().stream().anyMatch(LimitCheck::undecided);
    }

    private static String held(Measured measured) {
        List<LimitCheck> held = measured.judgement().limits(Outcome.HELD);
        return held.isEmpty() ? " (no limit)" : " (" + LimitFormatter.counted(held) + ")";
    }
}
