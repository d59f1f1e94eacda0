package dev.postage.calibration.page;

import dev.postage.calibration.fit.Accuracy;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;

/**
 * Fills in the tables of the results page. Each table goes between the lines {@code <!-- generated: NAME -->} and
 * {@code <!-- end -->}; everything else on the page is written by hand and is kept.
 */
public final class ResultsPage {
    private static final String END = "<!-- end -->";
    private static final int MISSES_PER_JDK = 3;

    private ResultsPage() {}

    /**
     * Returns the page with new tables.
     *
     * @throws IllegalArgumentException if the markers of a table are missing
     */
    public static String update(String page, List<JdkResult> results) {
        String updated = replace(page, "accuracy", accuracy(results));
        return replace(updated, "misses", misses(results));
    }

    private static String accuracy(List<JdkResult> results) {
        StringBuilder table = new StringBuilder("""
                | JDK | predictor | within a factor of 2 | typical error | worst error | scale factor |
                |---|---|--:|--:|--:|--:|
                """);
        for (JdkResult result : results) {
            table.append(accuracyRow(result.jdk(), "estimated time", result.estimate(), "%.2f"));
            table.append(accuracyRow(result.jdk(), "instructions", result.instructions(), "%.3f ns"));
        }
        return table.toString();
    }

    private static String accuracyRow(int jdk, String predictor, Accuracy accuracy, String scaleFormat) {
        long within = accuracy.countWithin(2);
        int all = accuracy.points().size();
        return row(
                Integer.toString(jdk),
                predictor,
                format("%d of %d (%d %%)", within, all, 100 * within / all),
                format("%.2f×", accuracy.typicalFactor()),
                format("%.1f×", accuracy.worst().factor()),
                format(scaleFormat, accuracy.scale()));
    }

    private static String misses(List<JdkResult> results) {
        StringBuilder table = new StringBuilder("""
                | JDK | workload | measured | estimated | the estimate is |
                |---|---|--:|--:|---|
                """);
        for (JdkResult result : results) {
            result.estimate().points().stream()
                    .limit(MISSES_PER_JDK)
                    .forEach(point -> table.append(row(
                            Integer.toString(result.jdk()),
                            "`" + point.workload() + "`",
                            duration(point.measuredNs()),
                            duration(point.predictedNs()),
                            format(
                                    "%.1f× too %s",
                                    point.factor(), point.predictedNs() > point.measuredNs() ? "high" : "low"))));
        }
        return table.toString();
    }

    /** Formats a time with two significant digits and a fitting unit. */
    static String duration(double timeNs) {
        BigDecimal rounded = BigDecimal.valueOf(timeNs).round(new MathContext(2));
        List<String> units = List.of("ns", "µs", "ms");
        int unit = rounded.doubleValue() < 1e3 ? 0 : rounded.doubleValue() < 1e6 ? 1 : 2;
        return rounded.movePointLeft(3 * unit).stripTrailingZeros().toPlainString() + " " + units.get(unit);
    }

    private static String replace(String page, String name, String table) {
        String begin = "<!-- generated: " + name + " -->";
        int from = page.indexOf(begin);
        int to = page.indexOf(END, from);
        if (from < 0 || to < 0) {
            throw new IllegalArgumentException("The page needs the lines " + begin + " and " + END);
        }
        return page.substring(0, from) + begin + "\n\n" + table + "\n" + page.substring(to);
    }

    private static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    @SuppressWarnings("AnnotateFormatMethod") // one format is chosen at run time
    private static String format(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
