package dev.postage.report.document.section.diagnosis;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.section.table.Cells;
import dev.postage.report.document.section.table.MethodTables;
import dev.postage.report.document.text.Breaches;
import dev.postage.report.document.text.LineFormatter;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.result.Measured;
import dev.postage.report.result.SourceLines;
import dev.postage.report.runs.LineCost;
import dev.postage.report.verdict.Culprits;
import java.util.List;
import java.util.Optional;

/** The source lines responsible for broken limits, and those that cost most. */
public final class LineSections {
    private static final String INCOMPLETE =
            "Most of the growth belongs to no line: it is in library code, for example on another thread.";
    private static final String NO_LINES_IN_BASELINE =
            "The baseline has no source lines. Save it again, and later failures will show the lines that grew.";
    private static final String NO_LINES =
            "No source lines are available: the messages run none of your own code, or it was compiled without line"
                    + " numbers.";

    private LineSections() {}

    /** The lines responsible for one scenario's broken limits that its {@link Diagnosis} does not name. */
    public static Content culprits(Measured measured) {
        boolean knowsLine = LeakHolders.holders(measured).stream()
                .limit(1)
                .anyMatch(holder -> !holder.addedAt().isEmpty());
        // the lines that allocate the retained types are only a guess at that line
        boolean redundant =
                knowsLine && brokeOnlyRetained(measured) && !measured.culprits().compared();
        return redundant ? new Content() : lines(measured);
    }

    private static boolean brokeOnlyRetained(Measured measured) {
        return MetricFormatter.broken(measured).stream()
                .allMatch(metric -> metric.type().isRetained());
    }

    private static Content lines(Measured measured) {
        Culprits culprits = measured.culprits();
        Content lines = new Content().items("line", Blame.of(measured).rest());
        Content content = new Content().labelled(label(measured), lines);
        if (culprits.cold()) {
            return content;
        }
        if (culprits.incomplete()) {
            content.paragraph(INCOMPLETE);
        }
        if (!culprits.lines().isEmpty()
                && measured.sourceLines().orElseThrow().missing().oldBaseline()) {
            content.explanation(NO_LINES_IN_BASELINE);
        }
        measured.sourceLines()
                .filter(_ -> culprits.lines().isEmpty())
                .flatMap(LineSections::whyNone)
                .ifPresent(content::paragraph);
        return content;
    }

    private static String label(Measured measured) {
        if (Breaches.ranked(measured).stream()
                .allMatch(check -> check.limit().measure().isOfSomeMessages())) {
            return measured.culprits().compared()
                    ? "Other lines that grew in those messages:"
                    : "Your most expensive lines in those messages:";
        }
        if (measured.culprits().compared()) {
            return "Other lines that grew" + (measured.culprits().cold() ? " in the cold start:" : ", per message:");
        }
        if (measured.culprits().cold()) {
            return "Your most expensive lines in the start and the first message:";
        }
        return brokeOnlyRetained(measured) ? "Lines that allocate the retained types:" : "Your most expensive lines:";
    }

    /** Why there are no lines; empty if there are some. */
    public static Optional<String> whyNone(SourceLines lines) {
        return lines.missing()
                .problem()
                .map(problem -> "The run that finds the source lines failed: " + problem)
                .or(() -> lines.costliest().isEmpty() ? Optional.of(NO_LINES) : Optional.empty());
    }

    /** A table of the most expensive lines; empty unless they were measured. */
    public static Content costliest(Measured measured) {
        List<LineCost> lines =
                measured.sourceLines().map(SourceLines::costliest).orElse(List.of());
        List<MetricId> columns = MethodTables.columns(
                MetricFormatter.primaryAnd(measured.metrics(), metric -> !MetricWords.isLowLevel(metric)),
                lines,
                LineCost::counts);
        Table table = Table.light().listing("line");
        table.header().text("line", "main cost").numbers(columns, MetricWords::scaledName);
        for (LineCost line : lines) {
            table.row()
                    .add(Cell.code(line.position()))
                    .text(LineFormatter.mainCost(line))
                    .numbers(columns, metric -> value(metric, line, measured.messages()));
        }
        return new Content()
                .labelled(
                        "Most expensive lines, per message, including the JDK and library code that they call", table);
    }

    private static String value(MetricId metric, LineCost line, long messages) {
        long total = metric.of(line.counts());
        return total == 0 ? "0" : Cells.cost(metric, new Amount(total, messages));
    }
}
