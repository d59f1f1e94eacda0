package dev.postage.calibration.page;

import dev.postage.calibration.fit.Accuracy;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An SVG picture with two log-log plots for each JDK: the estimate and plain instructions, each against measured time. */
public final class ScatterPlots {
    private static final int SIDE = 360;
    private static final int LEFT = 80;
    private static final int TOP = 60;
    private static final int CELL_WIDTH = 470;
    private static final int CELL_HEIGHT = 475;
    private static final int LABELLED_MISSES = 3;
    private static final int LABEL_HEIGHT = 12;
    private static final String STYLE = """
            <style>
            text { font-family: system-ui, sans-serif; font-size: 12px; fill: #24292f }
            .name { font-size: 15px; font-weight: 600 }
            .faint { fill: #57606a; font-size: 11px }
            .page { fill: #ffffff; stroke: #d0d7de }
            .grid { stroke: #d0d7de }
            .band { fill: #1a7f5a; fill-opacity: 0.12 }
            .hit { fill: #1a7f5a }
            .miss { fill: #d1690e }
            @media (prefers-color-scheme: dark) {
            text { fill: #e6edf3 }
            .faint { fill: #9198a1 }
            .page { fill: #0d1117; stroke: #30363d }
            .grid { stroke: #30363d }
            .band, .hit { fill: #3fb68b }
            .miss { fill: #f0883e }
            }
            </style>
            """;

    private final StringBuilder svg = new StringBuilder();

    /** All axes run between the same two powers of ten, in nanoseconds. */
    private final int lowestPower;

    private final int highestPower;

    private ScatterPlots(List<JdkResult> results) {
        DoubleSummaryStatistics timesNs = results.stream()
                .flatMap(result -> Stream.of(result.estimate(), result.instructions()))
                .flatMap(accuracy -> accuracy.points().stream())
                .flatMap(point -> Stream.of(point.measuredNs(), point.predictedNs()))
                .collect(Collectors.summarizingDouble(Double::doubleValue));
        lowestPower = (int) Math.floor(Math.log10(timesNs.getMin()));
        highestPower = (int) Math.floor(Math.log10(timesNs.getMax())) + 1;
    }

    /** Draws the results of at least one JDK. */
    public static String draw(List<JdkResult> results) {
        return new ScatterPlots(results).picture(results);
    }

    private String picture(List<JdkResult> results) {
        add(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %1$d %2$d\" width=\"%1$d\" height=\"%2$d\" role=\"img\">",
                2 * CELL_WIDTH + 10, results.size() * CELL_HEIGHT);
        svg.append("<title>Estimated time and instructions against measured time</title>\n")
                .append(STYLE);
        svg.append("<rect class=\"page\" width=\"100%\" height=\"100%\" rx=\"8\"/>\n");
        for (int row = 0; row < results.size(); row++) {
            JdkResult result = results.get(row);
            plot(0, row, "Estimated time, JDK " + result.jdk(), result.estimate());
            plot(1, row, "Instructions, JDK " + result.jdk(), result.instructions());
        }
        return svg.append("</svg>\n").toString();
    }

    private void plot(int column, int row, String title, Accuracy accuracy) {
        add("<g transform=\"translate(%d %d)\">", LEFT + column * CELL_WIDTH, TOP + row * CELL_HEIGHT);
        add("<text class=\"name\" y=\"-30\">%s</text>", title);
        add(
                "<text class=\"faint\" y=\"-12\">%d of %d held-out workloads within a factor of 2 (shaded)</text>",
                accuracy.countWithin(2), accuracy.points().size());
        axes();
        band();
        accuracy.points().forEach(this::dot);
        labels(accuracy);
        svg.append("</g>\n");
    }

    private void axes() {
        for (int power = lowestPower; power <= highestPower; power++) {
            double timeNs = Math.pow(10, power);
            String label = ResultsPage.duration(timeNs);
            add("<path class=\"grid\" d=\"M%.1f 0v%d M0 %.1fh%d\"/>", x(timeNs), SIDE, y(timeNs), SIDE);
            add(
                    "<text class=\"faint\" text-anchor=\"middle\" x=\"%.1f\" y=\"%d\">%s</text>",
                    x(timeNs), SIDE + 16, label);
            add("<text class=\"faint\" text-anchor=\"end\" x=\"-6\" y=\"%.1f\">%s</text>", y(timeNs) + 4, label);
        }
        add("<text text-anchor=\"middle\" x=\"%d\" y=\"%d\">measured time per message</text>", SIDE / 2, SIDE + 36);
        add(
                "<text text-anchor=\"middle\" transform=\"rotate(-90)\" x=\"%d\" y=\"-54\">predicted time per message</text>",
                -SIDE / 2);
    }

    private void band() {
        double width = x(2) - x(1);
        add(
                "<path class=\"band\" d=\"M0 %1$d v-%2$.1f L%3$.1f 0 H%1$d v%2$.1f L%2$.1f %1$d z\"/>",
                SIDE, width, SIDE - width);
    }

    private void dot(Accuracy.Point point) {
        add(
                "<circle class=\"%s\" cx=\"%.1f\" cy=\"%.1f\" r=\"3.5\"><title>%s</title></circle>",
                point.factor() <= 2 ? "hit" : "miss", x(point.measuredNs()), y(point.predictedNs()), point.workload());
    }

    /** Names the worst misses on the side that faces away from the band. A label moves down if it would cover the one above. */
    private void labels(Accuracy accuracy) {
        List<Accuracy.Point> misses = accuracy.points().stream()
                .limit(LABELLED_MISSES)
                .filter(point -> point.factor() > 2)
                .sorted(Comparator.comparingDouble(Accuracy.Point::predictedNs).reversed())
                .toList();
        double labelY = 0;
        for (Accuracy.Point point : misses) {
            boolean tooHigh = point.predictedNs() > point.measuredNs();
            labelY = Math.max(labelY + LABEL_HEIGHT, y(point.predictedNs()) + 4);
            add(
                    "<text class=\"faint\" text-anchor=\"%s\" x=\"%.1f\" y=\"%.1f\">%s</text>",
                    tooHigh ? "end" : "start", x(point.measuredNs()) + (tooHigh ? -7 : 7), labelY, point.workload());
        }
    }

    private double x(double timeNs) {
        return SIDE * (Math.log10(timeNs) - lowestPower) / (highestPower - lowestPower);
    }

    private double y(double timeNs) {
        return SIDE - x(timeNs);
    }

    @SuppressWarnings("AnnotateFormatMethod") // this module does not declare Error Prone's annotations
    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
