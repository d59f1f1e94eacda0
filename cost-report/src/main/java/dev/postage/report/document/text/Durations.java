package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;

/** Formats estimates of time, which are given in nanoseconds, with the two significant digits that they deserve. */
public final class Durations {
    private static final int DIGITS = 2;
    private static final int MOST_DIGITS = 12;
    private static final List<String> UNITS = List.of("ns", "µs", "ms", "s");

    /** Anything less rounds to no hundredth of a nanosecond. */
    private static final BigDecimal LEAST = new BigDecimal("0.005");

    private Durations() {}

    /** For example {@code 86 µs}, {@code 1.0 ms} or {@code 0.25 ns}. */
    public static String of(Amount nanoseconds) {
        return of(Numbers.value(nanoseconds));
    }

    /** Formats a number of nanoseconds. */
    public static String of(BigDecimal nanoseconds) {
        return of(nanoseconds, DIGITS);
    }

    /** Formats an amount of microseconds. */
    public static String ofMicros(Amount micros) {
        return of(Numbers.value(micros).movePointRight(3));
    }

    /** Formats a duration with as many digits as it takes to distinguish it from another. */
    static String distinct(BigDecimal nanoseconds, BigDecimal other) {
        int digits = DIGITS;
        while (digits < MOST_DIGITS
                && nanoseconds.compareTo(other) != 0
                && of(nanoseconds, digits).equals(of(other, digits))) {
            digits++;
        }
        return of(nanoseconds, digits);
    }

    /** For example {@code +1.3 µs}. */
    public static String signed(BigDecimal nanoseconds) {
        return (nanoseconds.compareTo(LEAST) >= 0 ? "+" : "") + of(nanoseconds);
    }

    /** For example {@code 80 µs to 95 µs}, or one value if both round to the same. */
    static String range(Amount lowest, Amount highest) {
        return of(lowest).equals(of(highest)) ? of(highest) : of(lowest) + " to " + of(highest);
    }

    /** The change in whole percent, such as {@code -62 %} or {@code +1,100 %}; empty if it is less than one, or from zero. */
    public static String growth(Amount now, Amount before) {
        BigDecimal base = Numbers.value(before);
        if (base.signum() == 0) {
            return "";
        }
        BigDecimal percent =
                Numbers.value(now).subtract(base).movePointRight(2).divide(base.abs(), new MathContext(DIGITS));
        if (now.difference() > 0) {
            // rounding must not claim that nothing is left
            percent = percent.max(BigDecimal.valueOf(-99));
        }
        return percent.abs().compareTo(BigDecimal.ONE) < 0
                ? ""
                : (percent.signum() > 0 ? "+" : "") + Numbers.fixed(percent, 0) + " %";
    }

    /** The exact value as users write it in a limit, such as {@code 1.5us}. */
    static String inLimit(BigDecimal nanoseconds) {
        int unit = unit(nanoseconds);
        return nanoseconds.movePointLeft(3 * unit).stripTrailingZeros().toPlainString()
                + UNITS.get(unit).replace('µ', 'u');
    }

    /** The text with {@code us} for microseconds, for an output whose charset is unknown. */
    public static String inAscii(String text) {
        return text.replace(" µs", " us");
    }

    private static String of(BigDecimal nanoseconds, int digits) {
        if (digits == DIGITS && nanoseconds.abs().compareTo(LEAST) < 0) {
            return "0 ns";
        }
        BigDecimal rounded = nanoseconds.round(new MathContext(digits));
        int unit = unit(rounded);
        BigDecimal value = rounded.movePointLeft(3 * unit);
        int wholeDigits = Math.max(0, value.precision() - value.scale());
        return Numbers.fixed(value, Math.max(0, digits - wholeDigits)) + " " + UNITS.get(unit);
    }

    private static int unit(BigDecimal nanoseconds) {
        int wholeDigits = nanoseconds.precision() - nanoseconds.scale();
        return Math.max(0, Math.min(UNITS.size() - 1, (wholeDigits - 1) / 3));
    }
}
