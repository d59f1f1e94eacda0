package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Phase;
import dev.postage.report.verdict.Allowance;
import dev.postage.report.verdict.LimitCheck;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * The numbers of one checked limit, formatted with enough decimals to distinguish the value from the allowed maximum.
 * Totals of whole runs have no decimals, and a missing number is a hyphen. A limit on a class has classes in place of
 * numbers.
 */
public record FormattedLimitCheck(String before, String now, String change, String allowed) {
    private static final String NONE = "-";

    public static FormattedLimitCheck of(LimitCheck check) {
        if (check.classes().isPresent()) {
            LimitCheck.Classes classes = check.classes().get();
            return new FormattedLimitCheck(
                    classes.before().map(Formulas::name).orElse(NONE),
                    Formulas.name(classes),
                    NONE,
                    check.limit().complexity().map(Formulas::name).orElse(NONE));
        }
        return of(check.limit().measure(), check.actual(), check.before(), check.allowed());
    }

    public static FormattedLimitCheck of(
            Measure measure, Amount actual, Optional<Amount> baseline, Optional<Allowance> allowance) {
        Optional<BigDecimal> allowed = allowance.map(Numbers::value);
        if (measure.id().type().isTime()) {
            return ofTime(actual, baseline, allowed);
        }
        BigDecimal now = Numbers.value(actual);
        int decimals = measure.phase() == Phase.STEADY ? Numbers.decimalsToDistinguish(now, allowed.orElse(now)) : 0;
        RoundingMode ofLimit = decimals == 0 ? RoundingMode.FLOOR : RoundingMode.HALF_UP;
        return new FormattedLimitCheck(
                baseline.map(before -> Numbers.fixed(Numbers.value(before), decimals))
                        .orElse(NONE),
                Numbers.fixed(now, decimals),
                baseline.map(before -> change(actual, before)).orElse(NONE),
                allowed.map(value -> Numbers.fixed(value, decimals, ofLimit)).orElse(NONE));
    }

    private static FormattedLimitCheck ofTime(Amount actual, Optional<Amount> baseline, Optional<BigDecimal> allowed) {
        BigDecimal now = Numbers.value(actual);
        return new FormattedLimitCheck(
                baseline.map(Durations::of).orElse(NONE),
                Durations.distinct(now, allowed.orElse(now)),
                baseline.map(before -> before.difference() == 0 ? "new" : Durations.growth(actual, before))
                        .orElse(NONE),
                allowed.map(most -> Durations.distinct(most, now)).orElse(NONE));
    }

    private static String change(Amount now, Amount before) {
        String growth = Numbers.change(now, before);
        return growth.isEmpty() ? "new" : growth;
    }
}
