package dev.postage.report.document.section.diagnosis;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.BackgroundCost;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Owners;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.table.Cells;
import dev.postage.report.document.text.MethodNames;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.ThreadNotes;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.MethodGrowth;
import dev.postage.report.verdict.Severity;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Names the method responsible for growth that no line of a handler shows, usually because it is on another thread. */
public final class ThreadGrowth {
    private ThreadGrowth() {}

    /** The sentence that opens such a failure. */
    public static List<Text> of(Measured measured) {
        List<MetricId> broken = MetricFormatter.broken(measured);
        if (background(broken).isPresent()) {
            return List.of(uncounted(measured, background(broken).get()));
        }
        return broken.contains(Metric.INSTRUCTIONS)
                ? outsideLines(measured).or(() -> withoutLines(measured)).stream()
                        .toList()
                : List.of();
    }

    /** Growth on uncounted threads that broke no limit. It precedes the costs, which may look like a saving. */
    public static Section withinLimits(Result report) {
        Content content = new Content();
        for (Measured measured : report.measured()) {
            measured.metricDetails()
                    .movement()
                    .flatMap(movement -> background(movement.higher()))
                    .filter(_ -> background(MetricFormatter.broken(measured)).isEmpty())
                    .ifPresent(metric ->
                            content.subsection(measured.name(), new Content().paragraph(uncounted(measured, metric))));
        }
        return content.toSection("More work on other threads", Tone.WARNING, Prominence.LEAD);
    }

    private static Optional<MetricId> background(List<MetricId> metrics) {
        return BackgroundCost.METRICS.stream().filter(metrics::contains).min(Comparator.comparingInt(Severity::rank));
    }

    private static Text uncounted(Measured measured, MetricId metric) {
        MetricId counted = BackgroundCost.counterpart(metric);
        String now = Numbers.perMessage(measured.steady().of(metric));
        String before = MetricFormatter.before(measured, metric)
                .map(old -> ", compared with " + Numbers.perMessage(old) + " before")
                .orElse("");
        String amount = "Uncounted threads " + (metric.equals(BackgroundCost.BYTES) ? "allocate " : "run ")
                + MetricWords.named(counted, now) + " per message" + before + ".";
        return measured.metricDetails().otherPools().stream()
                .max(Comparator.comparingLong(pool -> counted.of(pool.work())))
                .flatMap(pool -> pool.busiestMethod()
                        .map(method -> Text.code(MethodNames.shortened(method))
                                .then(" keeps ")
                                .thenCode(ThreadNotes.name(pool.name()))
                                .then(" busy. ")))
                .orElse(Text.EMPTY)
                .then(amount);
    }

    /** A loop that a counted thread entered before the first message has no lines. It is named if it alone doubles the cost. */
    private static Optional<Text> outsideLines(Measured measured) {
        Optional<Amount> before = MetricFormatter.before(measured, Metric.INSTRUCTIONS);
        if (before.isEmpty() || !measured.culprits().incomplete()) {
            return Optional.empty();
        }
        return measured.grown().stream()
                .filter(growth -> growth.more().instructions() > before.get().difference())
                .filter(growth ->
                        !Owners.standard().ownerOf(growth.method().className()).equals(Owners.JDK))
                .findFirst()
                .map(growth -> sentence(growth, measured));
    }

    /** The table of methods may have room only for those of the JDK, so the program's own is named first. */
    private static Optional<Text> withoutLines(Measured measured) {
        Stream<MethodGrowth> outsideLibraries = measured.grown().stream()
                .filter(growth ->
                        Owners.standard().ownerOf(growth.method().className()).equals(Owners.APPLICATION));
        return Stream.concat(measured.grownOwn().stream(), outsideLibraries)
                .filter(growth -> growth.more().instructions() > 0
                        && Blame.of(measured).named().isEmpty())
                .findFirst()
                .map(growth -> sentence(growth, measured));
    }

    private static Text sentence(MethodGrowth growth, Measured measured) {
        return Cells.method(growth.method())
                .then(" runs " + Numbers.perMessage(new Amount(growth.more().instructions(), measured.messages()))
                        + " more instructions per message.");
    }
}
