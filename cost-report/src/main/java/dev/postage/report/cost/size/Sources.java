package dev.postage.report.cost.size;

import dev.postage.report.cost.lines.MeasuredLine;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.MethodKey;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;

/** Finds the methods and source lines responsible for the leading term of one metric. */
record Sources(Classifier classifier, Shape shape, SizeMetric metric) {
    private static final int MOST = 3;

    /** A source is left out if it contributes less than this share of the largest one. */
    private static final double MINOR = 0.1;

    /** One action of a line; the empty action is the line's own instructions. */
    private record Site(MethodKey method, int line, String action) {}

    List<Curve.MethodTerm> methods(Map<MethodKey, Series> methods) {
        return largest(contributions(methods), Curve.MethodTerm::new);
    }

    /** Takes the samples by ascending size, and uses those that have lines. */
    List<Curve.LineTerm> lines(List<SizeSample> samples) {
        List<SizeSample> measured =
                samples.stream().filter(sample -> !sample.lines().isEmpty()).toList();
        if (measured.size() < 2) {
            return List.of();
        }
        Map<Site, Double> sites = coefficients(measured);
        Map<LineCost, Double> lines = new LinkedHashMap<>();
        for (MeasuredLine line : measured.getLast().lines()) {
            ToDoubleFunction<Site> coefficient = site -> sites.getOrDefault(site, 0.0);
            Set<Site> own = sitesOf(line).keySet();
            String action = Collections.max(own, Comparator.comparingDouble(coefficient))
                    .action();
            lines.put(line.costAs(action), own.stream().mapToDouble(coefficient).sum());
        }
        return largest(lines, Curve.LineTerm::new);
    }

    private Map<Site, Double> coefficients(List<SizeSample> measured) {
        if (measured.size() >= Scaling.MIN_SIZES) {
            Map<Site, Double> fitted = contributions(new SampleTable(measured, metric).by(Sources::sitesIn));
            if (fitted.values().stream().mapToDouble(Double::doubleValue).sum() > classifier.coefficient(shape) / 2) {
                return fitted;
            }
        }
        // A call into a library adds up many methods, whose steps may hide the shape.
        return between(measured.get(measured.size() - 2), measured.getLast());
    }

    /** Estimates from two sizes, by the growth of the cost; for a shape beyond linear, of the cost per item. */
    private Map<Site, Double> between(SizeSample small, SizeSample large) {
        double scale = shape.isWorseThan(Shape.LINEAR) ? (double) large.size() / (double) small.size() : 1;
        double unit = shape.at(large.size()) - scale * shape.at(small.size());
        Map<Site, Counts> before = sitesIn(small);
        Map<Site, Double> coefficients = new HashMap<>();
        sitesIn(large).forEach((site, counts) -> {
            double expected =
                    scale * (double) metric.of(before.getOrDefault(site, Counts.ZERO)) / (double) small.messages();
            coefficients.put(
                    site, Math.max(0, (double) metric.of(counts) / (double) large.messages() - expected) / unit);
        });
        return coefficients;
    }

    private static Map<Site, Counts> sitesIn(SizeSample sample) {
        Map<Site, Counts> sites = new LinkedHashMap<>();
        sample.lines().forEach(line -> sites.putAll(sitesOf(line)));
        return sites;
    }

    private static Map<Site, Counts> sitesOf(MeasuredLine line) {
        Map<Site, Counts> sites = new LinkedHashMap<>();
        line.recorded()
                .actions()
                .forEach((action, counts) ->
                        sites.put(new Site(line.method(), line.place().line(), action), counts));
        sites.put(new Site(line.method(), line.place().line(), ""), line.place().counts());
        return sites;
    }

    private <K> Map<K, Double> contributions(Map<K, Series> parts) {
        Map<K, Double> coefficients = new LinkedHashMap<>();
        parts.forEach((part, series) -> coefficients.put(part, classifier.contribution(series, shape)));
        return coefficients;
    }

    private <K, T> List<T> largest(Map<K, Double> coefficients, BiFunction<K, Formula.Term, T> source) {
        double minor = MINOR * coefficients.values().stream().reduce(classifier.coefficient(shape) / 10, Math::max);
        return coefficients.entrySet().stream()
                .filter(part -> part.getValue() > minor)
                .sorted(Map.Entry.<K, Double>comparingByValue().reversed())
                .limit(MOST)
                .map(part -> source.apply(part.getKey(), shape.times(part.getValue())))
                .toList();
    }
}
