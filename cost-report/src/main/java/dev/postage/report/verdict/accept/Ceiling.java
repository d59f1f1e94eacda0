package dev.postage.report.verdict.accept;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.verdict.Allowance;
import dev.postage.report.verdict.Bound;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Severity;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/**
 * How much growth an {@link AcceptLine} allows, as in {@code +700%+12 quadratic}.
 *
 * @param amount the growth of a metric that was about zero, which no percentage can express
 * @param complexity the worst class to which a metric may move
 */
public record Ceiling(BigDecimal percent, BigDecimal amount, Complexity complexity) {
    public static final Ceiling NONE = new Ceiling(BigDecimal.ZERO, BigDecimal.ZERO, Complexity.CONSTANT);

    /** The words for the linear growth of a loop's reads, which no percentage describes. */
    static final String READS = "a read for each item";

    private static final MathContext TWO_DIGITS = new MathContext(2, RoundingMode.CEILING);

    /** The ceiling to suggest for a broken limit on growth. It leaves a tenth of the growth for noise, or half if the metric follows timing. */
    public static Ceiling above(LimitCheck check) {
        if (check.classes().isPresent()) {
            return new Ceiling(
                    BigDecimal.ZERO, BigDecimal.ZERO, check.classes().get().actual());
        }
        BigDecimal before = Severity.value(check.before().orElseThrow());
        BigDecimal growth = Severity.added(check).multiply(new BigDecimal(followsTiming(check) ? "1.5" : "1.1"));
        if (wasAboutZero(check)) {
            return new Ceiling(BigDecimal.ZERO, roundedUp(growth), Complexity.CONSTANT);
        }
        BigDecimal percent = growth.movePointRight(2).divide(before, MathContext.DECIMAL64);
        return new Ceiling(roundedUp(percent.add(BigDecimal.ONE)), BigDecimal.ZERO, Complexity.CONSTANT);
    }

    /** Whether it allows the growth that broke a limit. */
    public boolean covers(LimitCheck check) {
        Amount before = check.before().orElseThrow();
        Bound.Growth bound = new Bound.Growth(percent, wasAboutZero(check) ? amount : BigDecimal.ZERO);
        return check.classes()
                .map(classes -> !classes.actual().isWorseThan(complexity))
                .orElseGet(() -> Allowance.of(bound, before).permits(check.actual()));
    }

    /** The lowest ceiling that allows what either does. */
    public Ceiling max(Ceiling other) {
        Complexity worse = Collections.max(List.of(complexity, other.complexity));
        return new Ceiling(percent.max(other.percent), amount.max(other.amount), worse);
    }

    private static boolean wasAboutZero(LimitCheck check) {
        BigDecimal noise = followsTiming(check) && check.limit().bound() instanceof Bound.Growth bound
                ? bound.floor().max(BigDecimal.ONE)
                : BigDecimal.ONE;
        return Severity.value(check.before().orElseThrow()).compareTo(noise) < 0;
    }

    private static boolean followsTiming(LimitCheck check) {
        MetricType type = check.limit().measure().id().type();
        return type.isMeasured() || type.isBackground() || type.isRetained() || type == MetricType.WAITS;
    }

    private static BigDecimal roundedUp(BigDecimal number) {
        return number.round(TWO_DIGITS).setScale(0, RoundingMode.CEILING);
    }

    /** The same as {@link #toString}, but in words if its class is only there for the reads of a loop. */
    String written(Collection<LimitCheck> checks) {
        boolean onlyReads = complexity == Complexity.LINEAR
                && checks.stream()
                        .filter(check -> check.classes().isPresent())
                        .allMatch(check -> check.limit().measure().id().type() == MetricType.SQL_STATEMENTS);
        String growth = new Ceiling(percent, amount, Complexity.CONSTANT).toString();
        return !onlyReads ? toString() : growth.equals(NONE.toString()) ? READS : growth + " and " + READS;
    }

    @Override
    public String toString() {
        return "+" + percent.toPlainString() + "%" + (amount.signum() > 0 ? "+" + amount.toPlainString() : "")
                + (complexity == Complexity.CONSTANT ? "" : " " + complexity.key());
    }
}
