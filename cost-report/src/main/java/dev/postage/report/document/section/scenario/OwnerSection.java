package dev.postage.report.document.section.scenario;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.result.SourceLines;
import dev.postage.report.runs.Counts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Bar charts that split each scenario's steady and cold cost by owner (application, library, JDK), with a tab for each
 * metric. The scenarios of a group share a scale.
 */
public final class OwnerSection {
    private OwnerSection() {}

    public static Section of(Result report) {
        List<Block.Labelled> tabs = MetricFormatter.nonZero(report).stream()
                .filter(metric -> metric.type().belongsToMethods())
                .map(metric -> new Block.Labelled(
                        MetricWords.scaledName(metric), charts(report, metric).blocks()))
                .toList();
        Content content = report.measured().isEmpty() ? new Content() : new Content().add(new Block.Tabs(tabs));
        return content.toSection("Cost by owner", Tone.STRONG, Prominence.BREAKDOWN);
    }

    private static Content charts(Result report, MetricId metric) {
        Map<Optional<String>, List<Measured>> groups = report.measured().stream()
                .filter(measured -> measured.metrics().contains(metric))
                .collect(Collectors.groupingBy(Measured::group, LinkedHashMap::new, Collectors.toList()));
        String ungrouped = groups.size() == 1 ? "Each on its own scale" : "Other scenarios, each on its own scale";
        Content content = new Content();
        groups.forEach((group, members) -> {
            Content charts = new Content();
            addChart(
                    charts,
                    "Steady, per message",
                    members,
                    measured -> steady(measured, metric, measured.costs().owners()));
            addChart(
                    charts,
                    "Steady, with the JDK's work charged to its callers",
                    members,
                    measured -> steady(measured, metric, byCaller(measured)));
            if (metric.type().coversWholeRuns()) {
                addChart(charts, "Cold, start and first message", members, measured -> cold(measured, metric));
            }
            content.subsection(group.map(name -> "Group " + name).orElse(ungrouped), charts);
        });
        return content;
    }

    private static Map<String, Counts> byCaller(Measured measured) {
        return measured.sourceLines().map(SourceLines::ownersByCaller).orElse(Map.of());
    }

    private static void addChart(
            Content charts, String title, List<Measured> members, Function<Measured, Block.Bar> bar) {
        List<Block.Bar> bars = members.stream()
                .map(bar)
                .filter(each -> !each.segments().isEmpty())
                .toList();
        if (!bars.isEmpty()) {
            charts.add(
                    new Block.BarChart(title, bars, members.getFirst().group().isPresent()));
        }
    }

    private static Block.Bar steady(Measured measured, MetricId metric, Map<String, Counts> owners) {
        return new Block.Bar(
                measured.name(),
                MetricWords.value(
                        metric, MetricWords.scaled(metric, measured.steady().of(metric))),
                segments(
                        owners,
                        counts -> MetricWords.scaled(metric, new Amount(metric.of(counts), measured.messages())),
                        amount -> MetricWords.value(metric, amount)));
    }

    private static Block.Bar cold(Measured measured, MetricId metric) {
        Function<Counts, Amount> total = counts -> MetricWords.scaled(metric, new Amount(metric.of(counts), 1));

        return new Block.Bar(
                measured.name(),
                Numbers.brief(total.apply(measured.costs().cold())),
                segments(measured.costs().coldOwners(), total, Numbers::brief));
    }

    private static List<Block.Segment> segments(
            Map<String, Counts> owners, Function<Counts, Amount> share, Function<Amount, String> format) {
        List<Block.Segment> segments = new ArrayList<>();
        owners.forEach((owner, counts) -> {
            Amount amount = share.apply(counts);
            segments.add(new Block.Segment(owner, Numbers.value(amount), format.apply(amount)));
        });
        return segments;
    }
}
