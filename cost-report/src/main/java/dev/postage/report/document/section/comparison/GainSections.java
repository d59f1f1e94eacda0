package dev.postage.report.document.section.comparison;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.text.LineFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.result.SourceLines;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.verdict.Gain;
import dev.postage.report.verdict.Movement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Words a fall in cost, and the lines responsible for it. */
public final class GainSections {
    private GainSections() {}

    /** For example {@code each message does 75 % less work}; empty unless a scenario has a notable gain. */
    public static Optional<Text> clause(Result report) {
        List<Measured> gains = report.measured().stream()
                .filter(measured -> fallen(measured).isPresent())
                .toList();
        if (gains.isEmpty()) {
            return Optional.empty();
        }
        Measured first = gains.getFirst();
        MetricId metric = fallen(first).orElseThrow();
        long before = first.before().orElseThrow().of(metric).difference();
        long percent = (before - first.steady().of(metric).difference()) * 100 / before;
        String predicate = metric == Metric.INSTRUCTIONS
                ? " does " + percent + " % less work"
                : " allocates " + percent + " % fewer " + MetricWords.name(metric);
        Text subject = report.scenarios().size() == 1
                ? Text.of("each message")
                : Text.of("each message of ").thenCode(first.name());
        int others = gains.size() - 1;
        String rest = ", and " + PlainText.counted(others, "other scenario") + " got cheaper too";
        return Optional.of(subject.then(predicate + (others == 0 ? "" : rest)));
    }

    private static Optional<MetricId> fallen(Measured measured) {
        boolean onSamePlatform = measured.metricDetails().otherPlatform().isEmpty();
        Movement movement = measured.metricDetails().movement().orElse(Movement.NONE);
        // fewer objects are no gain to open with if they took more work
        if (measured.before().isEmpty() || !onSamePlatform || movement.higher().contains(Metric.INSTRUCTIONS)) {
            return Optional.empty();
        }
        return MetricId.standard().stream()
                .filter(movement.lower()::contains)
                .filter(metric -> Gain.isNotable(
                        measured.before().get().of(metric).difference(),
                        measured.steady().of(metric).difference()))
                .findFirst();
    }

    /** The lines responsible for each scenario's gain. */
    public static Section lines(Result report, Prominence prominence) {
        Content content = new Content();
        for (Measured measured : report.measured()) {
            String where = report.scenarios().size() == 1 ? "" : " in " + measured.name();
            List<LineCost> lines = measured.sourceLines().map(SourceLines::gain).orElse(List.of());
            content.labelled("Lines that changed" + where + ", per message:", list(lines, measured.messages()));
        }
        return content.toUntitledSection("Lines that changed", prominence);
    }

    /** A scenario's change from one run to the next. All counts are totals over the messages. */
    public static Section sinceLastRun(
            String scenario, Counts before, Counts now, List<LineCost> lines, long messages) {
        List<String> changes = new ArrayList<>();
        for (MetricId metric : MetricId.standard()) {
            Amount earlier = new Amount(metric.of(before), messages);
            Amount later = new Amount(metric.of(now), messages);
            String growth = Numbers.change(later, earlier);
            if (!later.equals(earlier)) {
                changes.add(MetricWords.change(metric, earlier, later) + (growth.isEmpty() ? "" : " (" + growth + ")"));
            }
        }
        String summary = changes.isEmpty() ? "the same instructions, objects and bytes" : String.join(", ", changes);
        return new Content()
                .paragraph(Text.code(scenario).then(": " + summary))
                .indented(list(lines, messages))
                .toUntitledSection("Since the last run", Prominence.LEAD);
    }

    static Content list(List<LineCost> changes, long messages) {
        List<Text> lines = changes.stream()
                .map(line -> Text.code(line.position()).then(LineFormatter.change(line, messages)))
                .toList();
        return new Content().items("line", lines);
    }
}
