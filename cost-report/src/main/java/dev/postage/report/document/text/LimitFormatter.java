package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.verdict.Bound;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Origin;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Formats limits in words or in the syntax that users write, and says where each was set. */
public final class LimitFormatter {
    private LimitFormatter() {}

    public static String limit(Limit limit) {
        return limit.measure().displayName() + "<=" + bound(limit);
    }

    /**
     * The right-hand side of a limit in words, such as {@code 30 % more}. Of a percentage and an amount, it gives the
     * one that allows more from this baseline.
     *
     * @param unit what the costs are averaged over, such as {@code message}
     */
    public static String inWords(Limit limit, Optional<Amount> baseline, String unit) {
        if (!(limit.bound() instanceof Bound.Growth growth)
                || limit.complexity().isPresent()) {
            return bound(limit);
        }
        BigDecimal percent = growth.percent();
        String share = percent.abs().toPlainString() + " %";
        if (percent.signum() < 0 || growth.floor().signum() == 0) {
            String direction = percent.signum() < 0 ? " less" : " more";
            return percent.signum() == 0 ? "no more" : share + direction;
        }
        BigDecimal floor = growth.floor();
        String amount = limit.measure().id().type().isTime()
                ? Durations.of(floor)
                : Numbers.fixed(floor, Math.max(0, floor.scale()), RoundingMode.UNNECESSARY);
        BigDecimal[] oneIn = BigDecimal.ONE.divideAndRemainder(floor);
        String more = floor.compareTo(BigDecimal.ONE) < 0 && oneIn[1].signum() == 0
                ? "1 more in " + PlainText.counted(oneIn[0].longValue(), unit)
                : amount + " more";
        if (baseline.isEmpty()) {
            return share + " or " + more;
        }
        BigDecimal byShare =
                Numbers.value(baseline.get()).abs().multiply(percent).movePointLeft(2);
        return byShare.compareTo(floor) < 0 ? more : share + " more";
    }

    /** The right-hand side of a limit, such as {@code +5%}. */
    public static String bound(Limit limit) {
        Function<BigDecimal, String> number =
                limit.measure().id().type().isTime() ? Durations::inLimit : BigDecimal::toPlainString;
        return limit.complexity().map(Complexity::key).orElseGet(() -> bound(limit.bound(), number));
    }

    public static String origin(Origin origin) {
        return origin instanceof Origin.CommandLine option && !isAnnotation(option)
                ? "--limit '" + option.text() + "'"
                : briefOrigin(origin);
    }

    /** Where a limit was set, without the value of an option. */
    public static String briefOrigin(Origin origin) {
        return switch (origin) {
            case Origin.CommandLine option -> isAnnotation(option) ? option.text() : "--limit";
            case Origin.ConfigurationLine(String file, int line) -> file + ":" + line;
            case Origin.BuiltIn _ -> "default";
        };
    }

    /**
     * Whether a limit comes from {@code @MessageCost}. A limit of a test gives its annotation instead of the text of an
     * option.
     */
    private static boolean isAnnotation(Origin.CommandLine option) {
        return option.text().equals("@MessageCost");
    }

    /** Counts the limits, and the default limits separately: {@code 3 limits and 2 default limits}. */
    public static String counted(List<LimitCheck> checks) {
        long defaults = checks.stream()
                .filter(check -> check.limit().origin() instanceof Origin.BuiltIn)
                .count();
        String set = PlainText.counted(checks.size() - defaults, "limit");
        if (defaults == 0) {
            return set;
        }
        return (defaults == checks.size() ? "" : set + " and ") + PlainText.counted(defaults, "default limit");
    }

    private static String bound(Bound bound, Function<BigDecimal, String> number) {
        return switch (bound) {
            case Bound.AtMost(BigDecimal value) -> number.apply(value);
            case Bound.Growth(BigDecimal percent, BigDecimal floor) -> {
                String sign = percent.signum() < 0 ? "-" : "+";
                yield sign + percent.abs().toPlainString() + "%"
                        + (floor.signum() == 0 ? "" : "+" + number.apply(floor));
            }
        };
    }
}
