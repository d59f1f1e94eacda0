package dev.postage.report.cli.bench;

import java.util.Collection;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Figures of several samples. */
final class Figures {
    private static final double PLACES = 10_000;

    private Figures() {}

    /** The median; that of an even number lies between the two in the middle. There must be one sample at least. */
    static double median(Collection<Sample> samples, ToDoubleFunction<Sample> figure) {
        List<Double> sorted =
                samples.stream().map(figure::applyAsDouble).sorted().toList();
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }

    /** To four places, which is what shares and ratios are kept with. */
    static double rounded(double value) {
        return Math.round(value * PLACES) / PLACES;
    }
}
