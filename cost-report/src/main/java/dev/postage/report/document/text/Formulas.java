package dev.postage.report.document.text;

import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.cost.size.Curve;
import dev.postage.report.cost.size.Formula;
import dev.postage.report.result.SizeDetails;
import dev.postage.report.verdict.LimitCheck;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Puts growth with size into words: {@code 3 SQL statements + 1 per item}, {@code 4.5 n² instructions}. */
public final class Formulas {
    private static final MathContext DIGITS = new MathContext(3);

    private Formulas() {}

    /** The name of a class in a sentence. */
    public static String name(Complexity complexity) {
        return switch (complexity) {
            case N_LOG_N -> "n log n";
            case POLYNOMIAL -> "worse than cubic";
            default -> complexity.key();
        };
    }

    /** The class that a limit was checked against. */
    public static String name(LimitCheck.Classes classes) {
        return (classes.fitted() ? "" : "at least ") + name(classes.actual());
    }

    /** For example {@code linear}, {@code probably linear} or {@code fits no class}. */
    public static String className(Curve curve) {
        return curve.complexity()
                .map(found -> (curve.certain() ? "" : "probably ") + name(found))
                .orElse("fits no class");
    }

    /** The whole formula. Without one, the lowest and the highest measured value. */
    public static String of(Curve curve) {
        MetricId metric = SizeDetails.metric(curve);
        if (curve.formula().isPresent()) {
            return sum(metric, curve.formula().get().terms());
        }
        List<BigDecimal> values =
                curve.points().stream().map(Curve.Point::value).sorted().toList();
        return "between " + number(metric, values.getFirst()) + " and " + named(metric, values.getLast());
    }

    /** One term with the name of its metric. */
    public static String term(MetricId metric, Formula.Term term) {
        return sum(metric, List.of(term));
    }

    private static String sum(MetricId metric, List<Formula.Term> all) {
        List<Formula.Term> terms =
                all.stream().filter(term -> term.coefficient().signum() != 0).toList();
        if (terms.isEmpty()) {
            return named(metric, BigDecimal.ZERO);
        }
        boolean straight = terms.stream()
                .allMatch(term -> term.complexity() == Complexity.CONSTANT || term.complexity() == Complexity.LINEAR);
        return straight ? inWords(metric, terms) : inAlgebra(metric, terms);
    }

    /** For example {@code 3 SQL statements + 1 per item}. A negative term goes last. */
    private static String inWords(MetricId metric, List<Formula.Term> terms) {
        StringBuilder text = new StringBuilder();
        List<Formula.Term> sorted = new ArrayList<>(terms);
        sorted.sort(Comparator.comparing(term -> term.coefficient().signum() < 0));
        for (Formula.Term term : sorted) {
            BigDecimal value = term.coefficient();
            text.append(text.isEmpty() ? named(metric, value) : sign(term) + number(metric, value.abs()));
            text.append(term.complexity() == Complexity.LINEAR ? " per item" : "");
        }
        return text.toString();
    }

    /** For example {@code 10 n² + 38 n - 24 bytes}. All terms share one unit, so time stays in nanoseconds. */
    private static String inAlgebra(MetricId metric, List<Formula.Term> ascending) {
        StringBuilder text = new StringBuilder();
        for (int i = ascending.size() - 1; i >= 0; i--) {
            Formula.Term term = ascending.get(i);
            text.append(text.isEmpty() ? "" : sign(term))
                    .append(digits(scaled(metric, term.coefficient().abs())))
                    .append(factor(term));
        }
        return withName(metric, text + (metric.type().isTime() ? " ns" : ""));
    }

    private static String sign(Formula.Term term) {
        return term.coefficient().signum() < 0 ? " - " : " + ";
    }

    private static String factor(Formula.Term term) {
        String parameter = term.parameter().stripTrailingZeros().toPlainString();
        return switch (term.complexity()) {
            case CONSTANT -> "";
            case LOGARITHMIC -> " log n";
            case LINEAR -> " n";
            case N_LOG_N -> " n log n";
            case QUADRATIC -> " n²";
            case CUBIC -> " n³";
            case POLYNOMIAL -> " n^" + parameter;
            case EXPONENTIAL -> " * " + parameter + "^n";
        };
    }

    /** The value at a size, to three significant digits and without the name of its metric. */
    public static String predicted(Curve curve, long size) {
        MetricId metric = SizeDetails.metric(curve);
        String tooLarge =
                metric.type().isTime() || metric.type() == MetricType.WAIT_MICROS ? "over 30 years" : "over 10^18";
        return SizeDetails.Prediction.of(curve, size)
                .map(value -> (value.signum() == 0 ? "" : "about ") + number(metric, value.round(DIGITS)))
                .orElse(curve.formula().isPresent() ? tooLarge : "unknown");
    }

    /** A cost in the unit that people read, which only time spells out. Decimals end at the third significant digit. */
    public static String number(MetricId metric, BigDecimal value) {
        return metric.type().isTime() ? Durations.of(value) : digits(scaled(metric, value));
    }

    private static String digits(BigDecimal value) {
        return Numbers.fixed(
                value, Math.max(0, value.round(DIGITS).stripTrailingZeros().scale()));
    }

    /** A cost in the unit of {@link MetricWords#scaledName}. */
    public static BigDecimal scaled(MetricId metric, BigDecimal value) {
        return metric.type() == MetricType.WAIT_MICROS ? value.movePointLeft(3) : value;
    }

    /** A formatted cost, followed by what it counts. */
    public static String withName(MetricId metric, String number) {
        return metric.type().isTime()
                ? MetricWords.named(metric, number)
                : MetricWords.counted(number, MetricWords.scaledName(metric));
    }

    private static String named(MetricId metric, BigDecimal value) {
        return withName(metric, number(metric, value));
    }

    /** The text with {@code n^2} for n², for an output whose charset is unknown. */
    public static String inAscii(String text) {
        // in a table, the extra character comes out of the gap after its cell
        return text.replaceAll("( n².*? ) ", "$1")
                .replaceAll("( n³.*? ) ", "$1")
                .replace(" n²", " n^2")
                .replace(" n³", " n^3");
    }
}
