package dev.postage.report.document.section.comparison;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.table.Cells;
import dev.postage.report.document.text.ExactnessFormatter;
import dev.postage.report.document.text.MethodNames;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.ThreadNotes;
import dev.postage.report.document.text.TimeNotes;
import dev.postage.report.result.Amounts;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a message cost with each release of a library. The releases are the scenarios of the document. */
public final class HistorySection {
    private HistorySection() {}

    /** The table with a title and a legend. */
    public static Section of(String library, Result releases) {
        Content content = new Content().gap().add(table(Text.of("release"), releases));
        otherMetrics(releases).ifPresent(sentence -> content.gap().paragraph(sentence));
        // the note on the newest release stands for all
        ThreadNotes.notes(releases).stream().reduce((_, newer) -> newer).ifPresent(content::paragraph);
        List<String> legend = ExactnessFormatter.oneJvmMeanings(releases);
        if (!legend.isEmpty()) {
            content.gap().items(Tone.FAINT, legend);
        }
        return content.toSection("What one message costs with " + library, Tone.STRONG, Prominence.LEAD);
    }

    /** The table alone, with this heading above the releases. */
    public static Table table(Text heading, Result releases) {
        List<MetricId> metrics = MetricFormatter.distinguishing(releases);
        Table table = Table.ruled().listing("release");
        table.header()
                .add(Cell.text(heading))
                .numbers(metrics, MetricWords::scaledName)
                .text("stability")
                .numbers("change")
                .text("largest change");
        for (Result.Entry release : releases.scenarios()) {
            Table.Row row = table.row().text(release.name());
            switch (release) {
                case Measured measured -> {
                    Amounts steady = measured.steady();
                    row.numbers(
                                    metrics,
                                    metric -> measured.metrics().contains(metric)
                                            ? Cells.cost(metric, steady.of(metric))
                                            : "")
                            .text(ExactnessFormatter.withSpread(measured))
                            .numbers(instructionGrowth(measured))
                            .add(Cell.code(largestChange(measured)));
                }
                case Result.Failure failure ->
                    row.add(Cell.text(failure.failure()).spanning(table.header().columns() - 1));
            }
        }
        return table;
    }

    /** The other metrics of the newest release that are not zero. The table only has those in which the releases differ. */
    public static Optional<String> otherMetrics(Result releases) {
        if (releases.measured().isEmpty()) {
            return Optional.empty();
        }
        Measured newest = releases.measured().getLast();
        List<String> parts = Stream.concat(
                        Stream.of(MetricFormatter.inWords(newest)).filter(words -> !words.isEmpty()),
                        TimeNotes.estimate(newest).map(time -> "estimated time " + time).stream())
                .toList();
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of("Also per message with " + newest.name() + ": " + String.join("; ", parts) + ".");
    }

    /** In per cent of the previous release; empty for the first release and if nothing changed. */
    private static String instructionGrowth(Measured measured) {
        Amount now = measured.steady().of(Metric.INSTRUCTIONS);
        return MetricFormatter.before(measured, Metric.INSTRUCTIONS)
                .filter(before -> !before.equals(now))
                .map(before -> Numbers.growth(now.minus(before), before))
                .orElse("");
    }

    /** The method whose own instructions changed most; empty if a message costs the same as before. */
    private static String largestChange(Measured measured) {
        if (MetricFormatter.changed(measured).isEmpty()) {
            return "";
        }
        return measured.causes().changedMethods().orElse(List.of()).stream()
                .max(Comparator.comparingLong(growth -> Math.abs(growth.more().instructions())))
                .map(growth -> Numbers.signed(new Amount(growth.more().instructions(), measured.messages())) + " in "
                        + MethodNames.shortened(growth.method()))
                .orElse("");
    }
}
