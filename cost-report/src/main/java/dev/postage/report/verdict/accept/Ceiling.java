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
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How much growth an {@link AcceptLine} allows, as in {@code +700%+12 quadratic}.
 *
 * @param amount the growth of a metric that was about zero, which no percentage can express
 * @param metric the only one that may grow by that amount; empty if any may
 * @param complexity the worst class to which a metric may move
 */
public record Ceiling(BigDecimal percent, BigDecimal amount, Optional<MetricType> metric, Complexity complexity) {
    public static final Ceiling NONE = of(BigDecimal.ZERO, Complexity.CONSTANT);

    /** The words for the linear growth of a loop's reads, which no percentage describes. */
    static final String READ = "read for each item";

    /** The words that take the place of a metric's if the amount is for any. */
    static final String ANY_METRIC = "of each new cost";

    private static final MathContext TWO_DIGITS = new MathContext(2, RoundingMode.CEILING);

    private static Ceiling of(BigDecimal percent, Complexity complexity) {
        return new Ceiling(percent, BigDecimal.ZERO, Optional.empty(), complexity);
    }

    /** The ceiling to suggest for a broken limit on growth. It leaves a tenth of the growth for noise, or half if the metric follows timing. */
    public static Ceiling above(Excess excess) {
        LimitCheck check = excess.check();
        if (check.classes().isPresent()) {
            return of(BigDecimal.ZERO, check.classes().get().actual());
        }
        BigDecimal before = Severity.value(check.before().orElseThrow());
        BigDecimal growth = Severity.added(check).multiply(new BigDecimal(followsTiming(check) ? "1.5" : "1.1"));
        if (wasAboutZero(check)) {
            return new Ceiling(
                    BigDecimal.ZERO,
                    roundedUp(growth),
                    Optional.of(excess.metric().type()),
                    Complexity.CONSTANT);
        }
        BigDecimal percent = growth.movePointRight(2).divide(before, MathContext.DECIMAL64);
        return of(roundedUp(percent.add(BigDecimal.ONE)), Complexity.CONSTANT);
    }

    /** Whether it allows the growth that broke a limit. */
    public boolean covers(Excess excess) {
        LimitCheck check = excess.check();
        Amount before = check.before().orElseThrow();
        boolean getsAmount = wasAboutZero(check)
                && metric.map(excess.metric().type()::equals).orElse(true);
        Bound.Growth bound = new Bound.Growth(percent, getsAmount ? amount : BigDecimal.ZERO);
        return check.classes()
                .map(classes -> !classes.actual().isWorseThan(complexity))
                .orElseGet(() -> Allowance.of(bound, before).permits(check.actual()));
    }

    /** The lowest ceiling that allows what either does. */
    public Ceiling max(Ceiling other) {
        Complexity worse = Collections.max(List.of(complexity, other.complexity));
        List<Optional<MetricType>> metrics = Stream.of(this, other)
                .filter(ceiling -> ceiling.amount.signum() > 0)
                .map(Ceiling::metric)
                .distinct()
                .toList();
        Optional<MetricType> only = metrics.size() == 1 ? metrics.getFirst() : Optional.empty();
        return new Ceiling(percent.max(other.percent), amount.max(other.amount), only, worse);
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

    /** As a line has it: the amount in words, and the class too if it is only there for the reads of a loop. */
    String written(Collection<LimitCheck> checks) {
        return written(checks, "a ", "up to ");
    }

    /** The ceiling in words, for a sentence that puts its own article before it. */
    String withoutArticle(Collection<LimitCheck> checks) {
        return written(checks, "", "");
    }

    /** Only the first part goes without its usual opening words. */
    private String written(Collection<LimitCheck> checks, String beforeReads, String beforeAmount) {
        boolean onlyReads = complexity == Complexity.LINEAR
                && checks.stream()
                        .filter(check -> check.classes().isPresent())
                        .allMatch(check -> check.limit().measure().id().type() == MetricType.SQL_STATEMENTS);
        String growth =
                of(percent, onlyReads ? Complexity.CONSTANT : complexity).toString();
        List<String> parts = new ArrayList<>();
        if (!growth.equals(NONE.toString())) {
            parts.add(growth);
        }
        if (onlyReads) {
            parts.add((parts.isEmpty() ? beforeReads : "a ") + READ);
        }
        if (amount.signum() > 0) {
            parts.add((parts.isEmpty() ? beforeAmount : "up to ") + amount.toPlainString() + " more "
                    + metric.map(MetricType::plural).orElse(ANY_METRIC));
        }
        return parts.isEmpty() ? growth : String.join(" and ", parts);
    }

    @Override
    public String toString() {
        return "+" + percent.toPlainString() + "%" + (amount.signum() > 0 ? "+" + amount.toPlainString() : "")
                + (complexity == Complexity.CONSTANT ? "" : " " + complexity.key());
    }
}
