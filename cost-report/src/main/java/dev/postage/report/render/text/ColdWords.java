package dev.postage.report.render.text;

import dev.postage.report.cost.Metric;
import dev.postage.report.document.Certainty;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.runs.Counts;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says where cold starts are not the same every time although the deliveries are. */
public final class ColdWords {
    private ColdWords() {}

    /** A line for each scenario with more than one cold start. */
    public static List<String> notes(ReportDocument report) {
        return report.measured().stream()
                .filter(measured -> starts(measured).distinct().count() > 1)
                .map(measured -> "Cold starts of " + PlainText.printable(measured.name()) + " are not exact: "
                        + ranges(measured) + ".")
                .toList();
    }

    private static Stream<Counts> starts(Measured measured) {
        return measured.certainty().repeats().stream().map(Certainty.Repeat::cold);
    }

    private static String ranges(Measured measured) {
        return Stream.of(Metric.values())
                .map(metric -> range(metric, measured) + " " + metric.displayName())
                .collect(Collectors.joining(", "));
    }

    private static String range(Metric metric, Measured measured) {
        LongSummaryStatistics counts = starts(measured).mapToLong(metric::of).summaryStatistics();
        return Numbers.range(counts.getMin(), counts.getMax());
    }
}
