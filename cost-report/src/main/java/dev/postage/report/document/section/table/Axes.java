package dev.postage.report.document.section.table;

import dev.postage.report.document.layout.LineCharts.Tick;
import dev.postage.report.document.text.Numbers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Labels the axes of charts. */
public final class Axes {
    private static final int MAX_INTERVALS = 5;
    private static final List<String> MAGNITUDES = List.of("", "k", "M", "G", "T", "P", "E");

    private Axes() {}

    /** From zero to the highest value or just beyond, in steps of 1, 2 or 5 times a power of ten. */
    public static List<Tick> ticks(Stream<BigDecimal> values, Function<BigDecimal, String> label) {
        BigDecimal highest = values.reduce(BigDecimal.ONE, BigDecimal::max);
        BigDecimal least = highest.divide(BigDecimal.valueOf(MAX_INTERVALS), MathContext.DECIMAL64);
        BigDecimal step = Stream.of(1, 2, 5, 10)
                .map(factor -> BigDecimal.valueOf(factor).scaleByPowerOfTen(least.precision() - least.scale() - 1))
                .filter(candidate -> candidate.compareTo(least) >= 0)
                .findFirst()
                .orElseThrow();
        return IntStream.rangeClosed(
                        0, highest.divide(step, 0, RoundingMode.CEILING).intValue())
                .mapToObj(i -> step.multiply(BigDecimal.valueOf(i)))
                .map(value -> new Tick(value, value.signum() == 0 ? "0" : label.apply(value)))
                .toList();
    }

    /** For example {@code 1.5M}. */
    public static String compact(BigDecimal value) {
        int magnitude = Math.max(0, Math.min(MAGNITUDES.size() - 1, (value.precision() - value.scale() - 1) / 3));
        return Numbers.brief(value.movePointLeft(3 * magnitude)) + MAGNITUDES.get(magnitude);
    }
}
