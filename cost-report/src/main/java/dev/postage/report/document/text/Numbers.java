package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.verdict.Allowance;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.OptionalLong;

/** Formats numbers for people: with thousands separators and one decimal, or three decimals below 1. */
public final class Numbers {
    private static final int MOST_DECIMALS = 6;

    private Numbers() {}

    /** For example {@code 12,345}. */
    public static String whole(long number) {
        return grouped(Long.toString(number));
    }

    /** A whole number, if it is known. */
    public static String known(OptionalLong number) {
        return number.isPresent() ? whole(number.getAsLong()) : "unknown";
    }

    /** For example {@code 10 to 12}, or one number if both are equal. */
    public static String range(long lowest, long highest) {
        return lowest == highest ? whole(lowest) : whole(lowest) + " to " + whole(highest);
    }

    /** A share in whole percent, of something that is known not to be zero: {@code 12 %} or {@code <1 %}. */
    public static String percent(long percent) {
        return (percent == 0 ? "<1" : Long.toString(percent)) + " %";
    }

    /** A number per message. Only an exact zero is written as {@code 0}, without decimals. */
    public static String perMessage(Amount amount) {
        return amount.difference() == 0 ? "0" : decimal(value(amount));
    }

    /** A cost per message. A negative one is {@code unknown}: it shows only that the noise exceeds the cost. */
    public static String cost(Amount amount) {
        return amount.difference() < 0 ? "unknown" : perMessage(amount);
    }

    /** A number per message with its sign: {@code +0} if it is zero, and {@code ~0} if it only rounds to zero. */
    public static String signed(Amount amount) {
        return signed(value(amount));
    }

    /** A whole number as it is, any other with two or three significant digits: {@code 3}, {@code 0.25}, {@code 1.0}. */
    public static String brief(BigDecimal value) {
        return fixed(value, briefDecimals(value));
    }

    /** Formats an amount per message briefly. */
    public static String brief(Amount amount) {
        return brief(value(amount));
    }

    /** Formats a value briefly, with enough decimals that rounding does not distort its distance from another. */
    static String brief(BigDecimal value, BigDecimal other) {
        BigDecimal distance = value.subtract(other).abs();
        BigDecimal step = step(briefDecimals(value));
        if (isWhole(value) || distance.compareTo(step.multiply(BigDecimal.TEN)) >= 0) {
            return brief(value);
        }
        boolean roundsToWhole = briefDecimals(value) == 0;
        return distance.compareTo(step) >= 0 && !roundsToWhole
                ? brief(value)
                : fixed(value, decimalsToDistinguish(value, other));
    }

    /** For example {@code 1.2 to 1.4}, or one number if both round to the same. */
    static String briefRange(BigDecimal lowest, BigDecimal highest) {
        int decimals = Math.max(briefDecimals(lowest), briefDecimals(highest));
        boolean alike = fixed(lowest, decimals).equals(fixed(highest, decimals));
        return alike ? brief(highest) : brief(lowest) + " to " + brief(highest);
    }

    private static int briefDecimals(BigDecimal value) {
        if (isWhole(value) || value.abs().compareTo(BigDecimal.valueOf(100)) >= 0) {
            return 0;
        }
        BigDecimal twoDigits = value.round(new MathContext(2)).stripTrailingZeros();
        return Math.max(1, twoDigits.scale());
    }

    private static boolean isWhole(BigDecimal value) {
        return value.stripTrailingZeros().scale() <= 0;
    }

    private static BigDecimal step(int decimals) {
        return BigDecimal.ONE.movePointLeft(decimals);
    }

    /** The signed change in per cent of the base; empty if the base is zero. */
    public static String growth(Amount more, Amount base) {
        return growth(value(more), base);
    }

    /** The signed change in per cent from one amount to another, which may cover different numbers of messages. */
    public static String change(Amount now, Amount before) {
        return growth(value(now).subtract(value(before)), before);
    }

    private static String growth(BigDecimal more, Amount base) {
        if (value(base).signum() == 0) {
            return "";
        }
        BigDecimal percent =
                more.multiply(BigDecimal.valueOf(100)).divide(value(base).abs(), MathContext.DECIMAL64);
        return signed(percent) + " %";
    }

    /** The part in per cent of the total, which must not be zero. */
    public static String share(Amount part, Amount all) {
        return decimal(value(part).multiply(BigDecimal.valueOf(100)).divide(value(all), MathContext.DECIMAL64)) + " %";
    }

    /** One decimal, three below 1. */
    public static String decimal(BigDecimal value) {
        return fixed(value, decimals(value));
    }

    public static int decimals(BigDecimal value) {
        return value.abs().compareTo(BigDecimal.ONE) < 0 ? 3 : 1;
    }

    public static String fixed(BigDecimal value, int decimals, RoundingMode rounding) {
        return grouped(value.setScale(decimals, rounding).toPlainString());
    }

    /** Rounds half up. */
    public static String fixed(BigDecimal value, int decimals) {
        return fixed(value, decimals, RoundingMode.HALF_UP);
    }

    /** Inserts thousands separators. {@code String.format} would take seconds for the report of a large suite. */
    private static String grouped(String number) {
        StringBuilder text = new StringBuilder(number);
        int firstDigit = number.startsWith("-") ? 1 : 0;
        int codePoint = number.indexOf('.');
        for (int at = (codePoint < 0 ? number.length() : codePoint) - 3; at > firstDigit; at -= 3) {
            text.insert(at, ',');
        }
        return text.toString();
    }

    /** How many decimals it takes to tell two numbers apart, up to six. */
    public static int decimalsToDistinguish(BigDecimal one, BigDecimal other) {
        int decimals = Math.min(decimals(one), decimals(other));
        while (decimals < MOST_DECIMALS
                && one.compareTo(other) != 0
                && fixed(one, decimals).equals(fixed(other, decimals))) {
            decimals++;
        }
        return decimals;
    }

    public static BigDecimal value(Amount amount) {
        return divided(BigDecimal.valueOf(amount.difference()), amount.messages());
    }

    public static BigDecimal value(Allowance allowance) {
        return divided(allowance.total(), allowance.messages());
    }

    private static BigDecimal divided(BigDecimal total, long messages) {
        return total.divide(BigDecimal.valueOf(messages), 12, RoundingMode.HALF_UP);
    }

    private static String signed(BigDecimal value) {
        if (value.setScale(decimals(value), RoundingMode.HALF_UP).signum() == 0) {
            return value.signum() == 0 ? "+0" : "~0";
        }
        return (value.signum() < 0 ? "-" : "+") + decimal(value.abs());
    }
}
