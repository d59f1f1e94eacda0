package dev.postage.report.cost.size;

import dev.postage.report.runs.MethodKey;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Turns the class of one metric into a formula, and checks the formula against what was measured. */
final class CurveFitter {
    /** How far a formula may miss a count, as a share of the largest count. An array that doubles needs this much. */
    private static final double TOLERANCE = 0.3;

    private final List<SizeSample> samples;
    private final SizeMetric metric;
    private final Series total;
    private final Map<MethodKey, Series> methods;
    private final Classifier classifier;

    /** Takes the samples by ascending size. */
    CurveFitter(List<SizeSample> samples, SizeMetric metric) {
        this.samples = samples;
        this.metric = metric;
        SampleTable table = new SampleTable(samples, metric);
        total = table.total();
        methods = new TreeMap<>(table.by(SizeSample::methods));
        classifier = new Classifier(total, methods, metric);
    }

    Curve curve() {
        Classification found = classifier.classify();
        Shape shape = found.shape();
        Formula formula = formula(shape);
        List<Curve.Point> points = samples.stream().map(this::point).toList();
        if (!fits(formula, points) || outgrows(shape)) {
            return withoutClass(points, found);
        }

        return new Curve(
                metric.label(), points, Optional.of(formula), found.atLeast(), found.atMost(), contributors(shape));
    }

    private Curve.Contributors contributors(Shape shape) {
        if (!shape.isWorseThan(Shape.CONSTANT)) {
            return Curve.Contributors.NONE;
        }
        Sources sources = new Sources(classifier, shape, metric);
        return new Curve.Contributors(sources.methods(methods), sources.lines(samples));
    }

    private Curve.Point point(SizeSample sample) {
        BigDecimal value = BigDecimal.valueOf(metric.of(sample.total()))
                .divide(BigDecimal.valueOf(sample.messages()), 3, RoundingMode.HALF_UP);
        return new Curve.Point(sample.size(), Shape.plain(value));
    }

    /** Takes one term after another off the total. */
    private Formula formula(Shape leading) {
        double coefficient = classifier.coefficient(leading);
        Series rest = total.plus(total.of(leading).times(-coefficient));
        if (leading.equals(Shape.LINEAR)
                && isUneven(rest)
                && rest.value(3) < 0
                && -rest.value(3) < total.value(3) / 10) {
            // A small negative constant would only puzzle the reader.
            return new Formula(List.of(leading.times(total.perItem(3))));
        }
        List<Formula.Term> terms = new ArrayList<>(List.of(leading.times(coefficient)));
        for (Shape lower : lowerShapes(leading)) {
            double factor = rest.coefficient(lower);
            Series term = rest.of(lower).times(factor);
            if (Math.abs(term.value(3)) > negligible(rest.plus(term.times(-1)))) {
                terms.add(lower.times(factor));
                rest = rest.plus(term.times(-1));
            }
        }
        return new Formula(terms);
    }

    private static List<Shape> lowerShapes(Shape leading) {
        return switch (leading.complexity()) {
            case CONSTANT -> List.of();
            case LOGARITHMIC, LINEAR -> List.of(Shape.CONSTANT);
            case CUBIC -> List.of(Shape.QUADRATIC, Shape.LINEAR, Shape.CONSTANT);
            case N_LOG_N, QUADRATIC, POLYNOMIAL, EXPONENTIAL -> List.of(Shape.LINEAR, Shape.CONSTANT);
        };
    }

    /** The size below which a term is dropped, because it is smaller than the {@link #wobble} that remains. */
    private double negligible(Series rest) {
        return Math.max(Series.EXACT * Math.abs(total.value(3)), wobble(rest));
    }

    private boolean isUneven(Series rest) {
        return wobble(rest) > Series.EXACT * total.value(3);
    }

    /** How far the middle sizes are from the line through the outer ones. */
    private static double wobble(Series series) {
        Series level = series.plus(series.of(Shape.LINEAR).times(-series.slope(0, 3)));
        return Math.max(Math.abs(level.step(0)), Math.abs(level.step(2)));
    }

    /** The smallest sizes are exempt, because code often takes a short cut for them. */
    private boolean fits(Formula formula, List<Curve.Point> points) {
        double share = switch (formula.leading().complexity()) {
            case CONSTANT -> TOLERANCE / 2;
            // A sort costs almost twice as much just before it switches algorithms.
            case N_LOG_N -> TOLERANCE * 1.5;
            default -> TOLERANCE;
        };
        double allowed = Math.max(share * total.value(3), metric.negligible());
        return points.stream()
                .filter(point -> point.size() > total.size(0))
                .allMatch(point -> formula.at(point.size())
                                .subtract(point.value().max(BigDecimal.ZERO))
                                .abs()
                                .doubleValue()
                        <= allowed);
    }

    /** Whether the total keeps getting steeper, by more than steps or n log n can explain, without being quadratic. */
    private boolean outgrows(Shape shape) {
        return !shape.isWorseThan(Shape.N_LOG_N)
                && total.accelerates()
                && !total.hasThreshold()
                && total.rise() > 4 * metric.grain()
                && total.exponent(1, 2) > 1.3
                && total.exponent(2, 3) > 1.42;
    }

    private Curve withoutClass(List<Curve.Point> points, Classification found) {
        boolean steep =
                total.perItem(3) > total.perItem(2) && (total.perItem(3) > metric.grain() || total.accelerates());
        Complexity suggested = Complexity.LINEAR;
        if (steep) {
            suggested = total.exponent(2, 3) < 2.2 ? Complexity.QUADRATIC : Complexity.EXPONENTIAL;
        }
        Complexity atMost = Collections.max(List.of(suggested, found.atMost()));
        return new Curve(metric.label(), points, Optional.empty(), found.atLeast(), atMost, Curve.Contributors.NONE);
    }
}
