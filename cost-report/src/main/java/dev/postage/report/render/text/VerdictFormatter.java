package dev.postage.report.render.text;

import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.Measured;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import java.util.List;

/** Verdicts in a few words. */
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

    /** Whether some limit is between the lowest and the highest value. */
    public static boolean isUndecided(Measured measured) {
        return measured.verdict() == Word.NOT_EXACT
                && measured.judgement().limits().stream().anyMatch(LimitCheck::undecided);
    }

    private static String held(Measured measured) {
        List<LimitCheck> held = measured.judgement().limits(Outcome.HELD);
        return held.isEmpty() ? " (no limit)" : " (" + LimitFormatter.counted(held) + ")";
    }
}
