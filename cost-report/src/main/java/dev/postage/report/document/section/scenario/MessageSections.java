package dev.postage.report.document.section.scenario;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.LineCharts;
import dev.postage.report.document.layout.LineCharts.Chart;
import dev.postage.report.document.layout.LineCharts.Point;
import dev.postage.report.document.layout.LineCharts.Series;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.section.table.Axes;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.result.Measured;
import dev.postage.report.result.MessageDetails;
import dev.postage.report.result.MessageDetails.Distribution;
import dev.postage.report.result.MessageDetails.Kind;
import dev.postage.report.result.MessageDetails.Plot;
import dev.postage.report.result.Result;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** How the cost of a scenario is spread over its messages: their kinds, the worst ones, and a plot of all. */
public final class MessageSections {
    /** With more scenarios, their tables would not fit on a screen. */
    private static final int MAX_LEADING = 3;

    private MessageSections() {}

    /**
     * The tables of the spread and of the kinds, and the plots.
     *
     * @param passed whether the report has no failure, which would need the room
     */
    public static List<Section> of(Result report, boolean passed) {
        Content tables = new Content();
        Content plots = new Content();
        for (Measured measured : report.measured()) {
            Optional<MessageDetails> details = measured.metricDetails().singleMessages();
            Content own = details.map(all -> new Content().table(kinds(all)).table(spread(all)))
                    .orElse(new Content());
            if (!own.isEmpty() && report.measured().size() == 1) {
                tables.add(own);
            } else if (!own.isEmpty()) {
                tables.subsection(measured.name(), own);
            }
            details.flatMap(MessageDetails::plot).ifPresent(plot -> plots.add(chart(measured.name(), plot)));
        }
        boolean leads = passed && report.measured().size() <= MAX_LEADING;
        return List.of(
                tables.toUntitledSection("Single messages", leads ? Prominence.LEAD : Prominence.DETAIL),
                plots.toUntitledSection("Each message", Prominence.BREAKDOWN));
    }

    private static Table kinds(MessageDetails details) {
        List<MetricId> metrics = new ArrayList<>(MetricId.standard());
        details.kinds().stream()
                .flatMap(kind -> kind.total().extra().keySet().stream())
                .distinct()
                .sorted()
                .forEach(label -> MetricId.parse(label).ifPresent(metrics::add));
        boolean moved = details.kinds().stream()
                .anyMatch(kind -> kind.baseline()
                        .filter(before -> before.instructions() != kind.total().instructions())
                        .isPresent());
        Table table = Table.light().listing("kind");
        Table.Row header = table.header().text("kind").numbers("messages").numbers(metrics, MetricWords::scaledName);
        if (moved) {
            header.numbers("change in instructions");
        }
        for (Kind kind : details.kinds()) {
            Table.Row row = table.row()
                    .text(kind.name())
                    .numbers(Numbers.whole(kind.messages()))
                    .numbers(
                            metrics,
                            metric -> Numbers.perMessage(new Amount(metric.of(kind.total()), kind.messages())));
            if (moved) {
                Amount now = new Amount(kind.total().instructions(), 1);
                row.numbers(kind.baseline()
                        .map(before -> Numbers.change(now, new Amount(before.instructions(), 1)))
                        .orElse("-"));
            }
        }
        return table;
    }

    private static Table spread(MessageDetails details) {
        Table table = Table.light().listing("metric");
        table.header()
                .text("single messages")
                .numbers("median", "99th percentile", "worst")
                .text("worst message");
        for (Distribution each : details.spread()) {
            table.row()
                    .text(MetricWords.name(each.metric()))
                    .numbers(
                            Numbers.whole(each.median()),
                            Numbers.whole(each.percentile99()),
                            Numbers.whole(each.worst()))
                    .text(each.worstMessage());
        }
        return table;
    }

    private static LineCharts chart(String scenario, Plot plot) {
        List<Series> series = new ArrayList<>();
        if (!plot.baseline().isEmpty()) {
            series.add(series("baseline", true, plot.baseline(), plot.step()));
        }
        series.add(series("now", false, plot.now(), plot.step()));
        List<Point> points =
                series.stream().flatMap(each -> each.measured().stream()).toList();
        return new LineCharts(List.of(new Chart(
                scenario + ": instructions of each message",
                "steady message",
                Axes.ticks(points.stream().map(point -> BigDecimal.valueOf(point.x())), Axes::compact),
                Axes.ticks(points.stream().map(Point::y), Axes::compact),
                series)));
    }

    private static Series series(String legend, boolean earlier, List<Long> values, int step) {
        List<Point> points = new ArrayList<>();
        for (long value : values) {
            long message = (long) points.size() * step + 1;
            points.add(new Point(
                    message, BigDecimal.valueOf(value), Numbers.whole(message) + ": " + Numbers.whole(value)));
        }
        return new Series(legend, earlier, points, List.of());
    }

    /** A note on the messages that were not compared with the baseline one by one; empty if all were. */
    public static List<String> gap(Measured measured) {
        Optional<MessageDetails> details = measured.metricDetails().singleMessages();
        if (details.flatMap(MessageDetails::gap).isEmpty()) {
            return List.of();
        }
        int messages = details.get().messages();
        int varying = details.get().gap().orElseThrow().varying();
        String reason;
        if (varying > 0) {
            reason = Numbers.whole(varying) + " of " + Numbers.whole(messages)
                    + " messages were only compared as a part of the mean, because their counts vary.";
        } else if (messages == 0) {
            reason = "only the mean was compared, because single messages could not be told apart this time.";
        } else {
            reason = "only the mean was compared, because the baseline has no single messages for this platform.";
        }
        return List.of(measured.name() + ": " + reason);
    }
}
