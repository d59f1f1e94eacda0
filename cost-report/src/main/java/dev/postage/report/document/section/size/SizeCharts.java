package dev.postage.report.document.section.size;

import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.cost.size.Curve;
import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.LineCharts;
import dev.postage.report.document.layout.LineCharts.Chart;
import dev.postage.report.document.layout.LineCharts.Point;
import dev.postage.report.document.layout.LineCharts.Series;
import dev.postage.report.document.layout.LineCharts.Tick;
import dev.postage.report.document.section.table.Axes;
import dev.postage.report.document.section.table.Sides;
import dev.postage.report.document.text.Durations;
import dev.postage.report.document.text.Formulas;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.result.SizeDetails;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Charts of cost against size. A prediction gets a chart of its own, because it would squeeze the measured points into a corner. */
record SizeCharts(SizeDetails details, Sides sides) {
    private static final int MAX_OPEN = 2;
    private static final int SEGMENTS = 32;
    /** The metrics that changed class or grow fastest come first, and the others are folded under this ID. */
    Content of(String id) {
        List<Chart> charts = SizeSections.growing(details).stream()
                .sorted(Comparator.comparing((Curve curve) ->
                                SizeDetails.metric(curve).type().isTime())
                        .thenComparing(curve ->
                                SizeSections.inOtherClass(details, curve).isEmpty())
                        .thenComparing(this::steeperSide, Comparator.reverseOrder())
                        .thenComparing(curve -> SizeDetails.metric(curve).type() != MetricType.SQL_STATEMENTS))
                .flatMap(this::charts)
                .toList();
        int open = Math.min(MAX_OPEN, charts.size());
        Content content = open == 0 ? new Content() : new Content().add(new LineCharts(charts.subList(0, open)));
        if (open < charts.size()) {
            LineCharts others = new LineCharts(charts.subList(open, charts.size()));
            content.add(new Block.Details(id, "Charts of the other metrics", false, List.of(others)));
        }
        return content;
    }

    private Complexity steeperSide(Curve now) {
        return details.before(now)
                .map(Curve::atLeast)
                .filter(old -> old.isWorseThan(now.atLeast()))
                .orElse(now.atLeast());
    }

    private Stream<Chart> charts(Curve curve) {
        MetricId metric = SizeDetails.metric(curve);
        String title = MetricWords.scaledName(metric) + " per message, ";
        Optional<Chart> predicted = details.predictedSize()
                .map(size -> chart(
                        title + "predicted at size " + Numbers.whole(size), metric, series(curve, Optional.of(size))))
                .filter(chart -> chart.series().stream()
                        .anyMatch(line -> !line.predicted().isEmpty()));
        return Stream.concat(
                Stream.of(chart(title + "measured", metric, series(curve, Optional.empty()))), predicted.stream());
    }

    private static Chart chart(String title, MetricId metric, List<Series> series) {
        List<Point> points = series.stream()
                .flatMap(line -> Stream.concat(line.measured().stream(), line.predicted().stream()))
                .toList();
        Function<BigDecimal, String> cost =
                value -> metric.type().isTime() ? Durations.of(value) : Axes.compact(Formulas.scaled(metric, value));
        List<Tick> sizes = Axes.ticks(points.stream().map(point -> BigDecimal.valueOf(point.x())), Axes::compact);
        return new Chart(title, "size n", sizes, Axes.ticks(points.stream().map(Point::y), cost), series);
    }

    private List<Series> series(Curve now, Optional<Long> predicted) {
        return details.before(now)
                .map(old -> List.of(
                        series(sides.before() + ": ", true, old, predicted),
                        series(sides.now() + ": ", false, now, predicted)))
                .orElseGet(() -> List.of(series("", false, now, predicted)));
    }

    private Series series(String side, boolean earlier, Curve curve, Optional<Long> predicted) {
        List<Point> measured = new ArrayList<>();
        for (Curve.Point point : curve.points()) {
            String value = Formulas.number(SizeDetails.metric(curve), point.value());
            String label = "Measured at size " + Numbers.whole(point.size()) + ": " + value;
            measured.add(new Point(point.size(), point.value(), label));
        }
        List<Point> ahead = predicted
                .filter(size -> SizeDetails.Prediction.of(curve, size).isPresent())
                .map(size -> extension(curve, size))
                .orElse(List.of());
        String cost = predicted.map(size -> Formulas.predicted(curve, size)).orElseGet(() -> Formulas.of(curve));
        return new Series(side + Formulas.className(curve) + ", " + cost, earlier, measured, ahead);
    }

    /** Follows the formula from the largest measured size. */
    private List<Point> extension(Curve curve, long end) {
        long start = Math.min(details.largest(), end);
        return LongStream.rangeClosed(0, SEGMENTS)
                .map(step -> start + (end - start) * step / SEGMENTS)
                .distinct()
                .mapToObj(size -> new Point(
                        size,
                        curve.formula().orElseThrow().at(size),
                        "Predicted at size " + Numbers.whole(size) + ": " + Formulas.predicted(curve, size)))
                .toList();
    }
}
