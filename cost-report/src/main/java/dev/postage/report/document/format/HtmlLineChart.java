package dev.postage.report.document.format;

import dev.postage.report.document.layout.LineCharts;
import dev.postage.report.document.layout.LineCharts.Chart;
import dev.postage.report.document.layout.LineCharts.Point;
import dev.postage.report.document.layout.LineCharts.Series;
import dev.postage.report.document.layout.LineCharts.Tick;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.Collectors;

/** Draws a line chart as inline SVG. Positions are percentages, so text and markers keep their size at any width. */
record HtmlLineChart(Chart chart) {
    private static final BigDecimal FULL = BigDecimal.valueOf(100);

    static Html of(LineCharts charts) {
        return Html.each(charts.charts(), chart -> new HtmlLineChart(chart).panel())
                .inBlock("div class=\"charts\"");
    }

    private Html panel() {
        Html plot = axes().then(Html.each(chart.series(), this::series))
                .in("svg role=\"img\"" + Html.attribute("aria-label", chart.title()))
                .inBlock("div class=\"plot\"");
        return Html.text(chart.title()).inBlock("h4").then(plot).then(legend()).inBlock("div class=\"panel\"");
    }

    private Html axes() {
        Html rows = Html.each(chart.yTicks(), tick -> {
            String y = y(tick.value()) + "%";
            return Html.EMPTY
                    .in("line x2=\"100%\"" + Html.attribute("y1", y) + Html.attribute("y2", y))
                    .then(Html.text(tick.label())
                            .inBlock("text class=\"y\" x=\"-10\" dy=\"4\"" + Html.attribute("y", y)));
        });
        Html columns = Html.each(
                chart.xTicks(),
                tick -> Html.text(tick.label())
                        .inBlock("text y=\"100%\" dy=\"20\""
                                + Html.attribute("x", percent(tick.value(), chart.xTicks()) + "%")));
        return rows.then(columns).then(Html.text(chart.xTitle()).inBlock("text x=\"50%\" y=\"100%\" dy=\"38\""));
    }

    private Html series(Series series) {
        Html measured = line(series.measured()).then(Html.each(series.measured(), point -> marker(series, point)));
        List<Point> ahead = series.predicted();
        Html predicted = ahead.isEmpty()
                ? Html.EMPTY
                : line(ahead).then(marker(series, ahead.getLast())).in("g class=\"predicted\"");
        return predicted.then(measured).inBlock("g" + side(series));
    }

    /**
     * Draws a line through these points. A polyline takes no percentages, so it gets a viewport of 100 by 100 that is
     * stretched over the plot.
     */
    private Html line(List<Point> points) {
        String corners =
                points.stream().map(point -> x(point) + "," + y(point.y())).collect(Collectors.joining(" "));
        return Html.EMPTY
                .in("polyline" + Html.attribute("points", corners))
                .inBlock("svg viewBox=\"0 0 100 100\" preserveAspectRatio=\"none\"");
    }

    /** The two sides differ in shape as well as in colour. */
    private Html marker(Series series, Point point) {
        String x = x(point) + "%";
        String y = y(point.y()) + "%";
        return Html.text(point.label())
                .in("title")
                .inBlock(
                        series.earlier()
                                ? "rect width=\"8\" height=\"8\" transform=\"translate(-4 -4)\""
                                        + Html.attribute("x", x) + Html.attribute("y", y)
                                : "circle r=\"3.5\"" + Html.attribute("cx", x) + Html.attribute("cy", y));
    }

    private Html legend() {
        Html entries = Html.each(
                chart.series(),
                series -> Html.EMPTY
                        .in("i" + side(series))
                        .then(Html.text(series.legend()))
                        .in("li"));
        boolean predicts =
                chart.series().stream().anyMatch(series -> !series.predicted().isEmpty());
        Html key = Html.text("Solid points are measured. Dashed lines and hollow points are predicted.");
        return entries.then(predicts ? key.in("li class=\"faint\"") : Html.EMPTY)
                .inBlock("ul class=\"legend\"");
    }

    private static String side(Series series) {
        return Html.attribute("class", series.earlier() ? "earlier" : "later");
    }

    private BigDecimal x(Point point) {
        return percent(BigDecimal.valueOf(point.x()), chart.xTicks());
    }

    private BigDecimal y(BigDecimal value) {
        return FULL.subtract(percent(value, chart.yTicks()));
    }

    private static BigDecimal percent(BigDecimal value, List<Tick> axis) {
        return value.max(BigDecimal.ZERO).multiply(FULL).divide(axis.getLast().value(), 2, RoundingMode.HALF_UP);
    }
}
