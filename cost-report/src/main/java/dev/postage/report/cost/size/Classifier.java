package dev.postage.report.cost.size;

import dev.postage.report.runs.MethodKey;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Finds the class of one metric from the counts of its methods. The worst class that any method proves is the result. */
final class Classifier {
    /**
     * The JDK's sorts. They switch algorithms at 32 to 65 elements, so that none of their methods follows a class at
     * small sizes.
     */
    private static final Set<String> JDK_SORTS =
            Set.of("java.util.DualPivotQuicksort", "java.util.TimSort", "java.util.ComparableTimSort");

    private static final double HINT = 0.7;
    private static final double LIKELY = 1;
    private static final double CLEAR = 1.4;

    private final Series total;
    private final List<Series> parts;
    private final Series sorting;
    private final Evidence evidence;

    Classifier(Series total, Map<MethodKey, Series> methods, SizeMetric metric) {
        this.total = total;
        Series outsideMethods =
                methods.values().stream().map(method -> method.times(-1)).reduce(total, Series::plus);
        parts = Stream.concat(methods.values().stream(), Stream.of(outsideMethods))
                .toList();
        sorting = methods.entrySet().stream()
                .filter(method -> JDK_SORTS.contains(method.getKey().className()))
                .map(Map.Entry::getValue)
                .reduce(total.times(0), Series::plus);
        evidence = new Evidence(metric.grain(), largest(part -> -part.bend(1)));
    }

    Classification classify() {
        return quadraticOrWorse().or(this::nLogN).orElseGet(this::linearOrBetter);
    }

    private Optional<Classification> quadraticOrWorse() {
        List<Classification> proven = parts.stream()
                .sorted(Comparator.comparingDouble(part -> -part.value(3)))
                .flatMap(
                        part -> evidence
                                .quadraticOrWorse(part)
                                .filter(found -> showsInTotal(part, found) && !belongsToNLogN(part))
                                .stream())
                .toList();
        return proven.stream()
                .map(Classification::shape)
                .max(Comparator.comparing(Shape::complexity))
                .map(shape -> new Classification(
                        shape,
                        Collections.max(
                                proven.stream().map(Classification::atLeast).toList()),
                        Collections.max(
                                proven.stream().map(Classification::atMost).toList())));
    }

    /**
     * Whether the class of a part shows in the total. A rough match is not enough if the work only moves between
     * methods, or if others bend the total far more.
     */
    private boolean showsInTotal(Series part, Classification found) {
        boolean close = part.misfit(found.shape()) < (found.shape().equals(Shape.QUADRATIC) ? 0.01 : 0.05);
        return close || (total.rise() > part.rise() / 10 && total.rise() < 20 * part.rise());
    }

    /** Of the many methods of a sort or a heap, one may lie close to a flat parabola by chance. The others then outvote it. */
    private boolean belongsToNLogN(Series part) {
        if (part.misfit(Shape.QUADRATIC) < Series.EXACT || !evidence.isNLogN(part, LIKELY)) {
            return false;
        }
        double others = parts.stream()
                .filter(other -> evidence.isNLogN(other, LIKELY)
                        && evidence.quadraticOrWorse(other).isEmpty())
                .mapToDouble(Series::rise)
                .sum();
        return others > part.rise() / 2;
    }

    private boolean totalIsNLogN() {
        return evidence.isNLogN(total, LIKELY) || evidence.isRoughlyNLogN(total);
    }

    private Optional<Classification> nLogN() {
        if (!totalIsNLogN() && !showsNLogN(LIKELY) && !sorts()) {
            return Optional.empty();
        }
        boolean clear = parts.stream().anyMatch(part -> evidence.isNLogN(part, CLEAR) && !part.hasThreshold())
                && evidence.isRoughlyNLogN(total);
        return Optional.of(
                new Classification(Shape.N_LOG_N, clear ? Complexity.N_LOG_N : Complexity.LINEAR, Complexity.N_LOG_N));
    }

    private boolean showsNLogN(double strictness) {
        return evidence.isNLogN(total, strictness)
                || (total.rise() > 0
                        && parts.stream()
                                .anyMatch(part ->
                                        part.rise() > 1.5 * evidence.noise() && evidence.isNLogN(part, strictness)));
    }

    /**
     * Whether the work of sorting grows like n log n. Sorting what is already in order is linear, and so is sorting a
     * short list for each item.
     */
    private boolean sorts() {
        return sorting.perItem(0) > evidence.grain() && sorting.exponent(0, 3) > 1.08 && sorting.exponent(0, 3) < 1.6;
    }

    private Classification linearOrBetter() {
        Shape shape = shows(Shape.LINEAR) ? Shape.LINEAR : trend();
        boolean clear = !shape.equals(Shape.CONSTANT) && total.misfit(shape) < 0.3;
        return switch (shape.complexity()) {
            case LINEAR ->
                new Classification(
                        shape,
                        clear || shows(shape) || keepsPace() ? Complexity.LINEAR : Complexity.LOGARITHMIC,
                        mayBeNLogN() ? Complexity.N_LOG_N : Complexity.LINEAR);
            case LOGARITHMIC ->
                new Classification(
                        shape,
                        clear && growth() > 0.2 ? Complexity.LOGARITHMIC : Complexity.CONSTANT,
                        clear || total.slope(2) < total.slope(0) / 3 ? Complexity.LOGARITHMIC : Complexity.LINEAR);
            default ->
                new Classification(
                        shape, Complexity.CONSTANT, growth() > 0.01 ? Complexity.LOGARITHMIC : Complexity.CONSTANT);
        };
    }

    /**
     * Whether the total may grow like n log n. A tree whose first items need more rebalancing hardly bends, but its
     * average item still gets much more expensive.
     */
    private boolean mayBeNLogN() {
        boolean unsettled = total.perItem(0) > 10 * evidence.grain()
                && total.exponent(0, 3) > 1.15
                && Series.gap(total.slope(1), total.slope(2)) > 0.02;
        return unsettled || total.curvature() > 0.05 || showsNLogN(HINT);
    }

    /** Whether a method has this shape, which is linear or logarithmic, however large the constant cost around it. */
    private boolean shows(Shape shape) {
        double tolerance = Math.max(evidence.grain(), 4 * largestFall());
        boolean linear = shape.equals(Shape.LINEAR);
        // Among thousands of noisy methods, one may take three equal steps, which is all that a logarithm does.
        boolean trustsExact = linear || largestFall() == 0;
        Predicate<Series> exact =
                part -> trustsExact && part.misfit(shape) < Series.EXACT && part.coefficient(shape) >= 1;
        Predicate<Series> rough =
                part -> part.misfit(shape) < Math.min(0.3, part.misfit(linear ? Shape.LOGARITHMIC : Shape.LINEAR) / 2)
                        && part.value(3) - part.value(0) > Math.max(tolerance, part.value(3) / 10);
        return parts.stream().anyMatch(exact.or(rough));
    }

    private double largestFall() {
        return largest(part -> -Math.min(part.step(1), part.step(2)));
    }

    /** The shape that is closest to a total that moves in steps. One step alone is not a trend. */
    private Shape trend() {
        boolean steady = largestFall() == 0 && total.misfit(Shape.LINEAR) < 1;
        boolean grows = growth() > (steady ? 0.02 : 0.1)
                && total.value(2) > total.value(0)
                && total.value(3) > total.value(1)
                && (total.step(2) > 0 || total.step(0) > 0);
        if (!grows) {
            return shows(Shape.LOGARITHMIC) ? Shape.LOGARITHMIC : Shape.CONSTANT;
        }
        boolean flattens =
                total.slope(2) < 0.55 * total.slope(1) || distance(Shape.LOGARITHMIC) < distance(Shape.LINEAR);
        return total.exponent(0, 3) < 0.7 && flattens ? Shape.LOGARITHMIC : Shape.LINEAR;
    }

    private boolean keepsPace() {
        return total.perItem(1) >= evidence.grain() && total.exponent(1, 3) > 0.8;
    }

    private double growth() {
        return (total.value(3) - total.value(0)) / Math.max(total.value(3), evidence.grain());
    }

    /** How far the middle sizes are from the shape that passes through the outer ones. */
    private double distance(Shape shape) {
        Series ideal = total.of(shape);
        Series rest = total.plus(ideal.times(-total.slope(0, 3) / ideal.slope(0, 3)));
        return Math.abs(rest.step(0)) + Math.abs(rest.step(2));
    }

    /** The coefficient of the leading term. It comes from the methods that have it, so that steps in others do not distort it. */
    double coefficient(Shape shape) {
        boolean nLogN = shape.equals(Shape.N_LOG_N);
        if (nLogN && !totalIsNLogN() && sorts()) {
            return Math.max(sum(shape), sorting.value(3) / shape.at(total.size(3)));
        }
        boolean fromTotal = nLogN ? totalIsNLogN() : !shape.isWorseThan(Shape.LINEAR) && total.coefficient(shape) > 0;
        return fromTotal ? total.coefficient(shape) : sum(shape);
    }

    private double sum(Shape shape) {
        return parts.stream().mapToDouble(part -> contribution(part, shape)).sum();
    }

    /** The coefficient of a method, line or call path. Once the shape is proven, it only has to resemble it. */
    double contribution(Series part, Shape shape) {
        boolean resembles = !shape.isWorseThan(Shape.LINEAR) || evidence.resembles(part, shape);
        return resembles ? Math.max(0, part.coefficient(shape)) : 0;
    }

    private double largest(ToDoubleFunction<Series> measure) {
        return parts.stream().mapToDouble(measure).reduce(0, Math::max);
    }
}
