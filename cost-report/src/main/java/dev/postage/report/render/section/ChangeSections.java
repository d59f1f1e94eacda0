package dev.postage.report.render.section;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.Fresh;
import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.layout.Cell;
import dev.postage.report.render.layout.Content;
import dev.postage.report.render.layout.Prominence;
import dev.postage.report.render.layout.Section;
import dev.postage.report.render.layout.Table;
import dev.postage.report.render.layout.Text;
import dev.postage.report.render.layout.Tone;
import dev.postage.report.render.text.MetricFormatter;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.render.text.PlainText;
import dev.postage.report.render.text.VerdictFormatter;
import dev.postage.report.verdict.Changes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What changed against the baseline, whether or not it broke a limit. */
final class ChangeSections {
    private static final int MAX_NAMED = 5;

    private ChangeSections() {}

    /** Old and new costs side by side: all of them for an upgrade, otherwise a digest of those that changed. */
    static Section beforeAndAfter(ReportDocument report) {
        boolean upgrade = report.upgrade().isPresent();
        List<Measured> compared = report.measured().stream()
                .filter(measured -> measured.before().isPresent())
                .toList();
        Table table = Table.light();
        String baselines =
                compared.stream().map(ChangeSections::baseline).distinct().collect(Collectors.joining(", "));
        table.header().text("").numbers(baselines, "now", "change", "");
        for (Measured measured : compared) {
            List<MetricId> metrics = upgrade ? MetricFormatter.compared(measured) : MetricFormatter.changed(measured);
            if (!metrics.isEmpty()) {
                Text name = Text.code(measured.name()).then(upgrade ? "" : ": " + VerdictFormatter.of(measured));
                table.row().add(Cell.text(name).spanning(table.header().columns()));
            }
            for (MetricId metric : metrics) {
                Amount before = measured.before().orElseThrow().of(metric);
                Amount now = measured.steady().of(metric);
                Amount more = now.minus(before);
                boolean same = more.difference() == 0;
                table.row()
                        .text("  " + metric.displayName())
                        .numbers(Numbers.cost(before), Numbers.cost(now))
                        .numbers(same ? "none" : Numbers.signed(more), same ? "" : Numbers.growth(more, before));
            }
        }
        return new Content()
                .labelled("", table)
                .toSection("Before and after, per message", Tone.STRONG, upgrade ? Prominence.LEAD : Prominence.DIGEST);
    }

    /** A section for each baseline, with the methods and types that changed in scenarios that broke no limit. */
    static List<Section> sinceBaseline(ReportDocument report) {
        Map<String, List<Measured>> byBaseline = report.measured().stream()
                .filter(measured ->
                        measured.verdict() != Word.BREACH && changes(measured).isPresent())
                .collect(Collectors.groupingBy(ChangeSections::baseline, LinkedHashMap::new, Collectors.toList()));
        return byBaseline.entrySet().stream()
                .map(entry -> since(entry.getValue())
                        .toSection("Since baseline " + entry.getKey(), Tone.STRONG, Prominence.FINDING))
                .toList();
    }

    private static Content since(List<Measured> scenarios) {
        Content content = new Content();
        List<Measured> unchanged = new ArrayList<>();
        for (Measured measured : scenarios) {
            Changes changes = changes(measured).orElseThrow();
            if (changes.any()) {
                content.subsection(
                        measured.name(),
                        new Content()
                                .paragraph("Per message: " + MetricFormatter.changes(measured) + ".")
                                .add(new MethodTables(MetricFormatter.compared(measured), measured.messages())
                                        .changes(changes)));
            } else {
                unchanged.add(measured);
            }
        }
        if (!unchanged.isEmpty()) {
            content.gap().indented(new Content().paragraph(unchanged(unchanged, unchanged.size() == scenarios.size())));
        }
        return content;
    }

    private static Optional<Changes> changes(Measured measured) {
        // JSON written by older releases has only the methods
        Optional<Changes> stored = measured.causes()
                .changedMethods()
                .map(methods -> new Changes(methods.stream().limit(MAX_NAMED).toList(), List.of()));
        return measured.fresh()
                .map(Fresh::changes)
                .orElse(stored)
                .filter(changes -> measured.before().isPresent());
    }

    private static String unchanged(List<Measured> scenarios, boolean all) {
        boolean varies = scenarios.stream()
                .anyMatch(measured -> measured.certainty().range().isPresent());
        String which = scenarios.size() <= MAX_NAMED
                ? scenarios.stream().map(Measured::name).collect(Collectors.joining(", "))
                : PlainText.counted(scenarios.size(), all ? "scenario" : "other scenario");
        return "Nothing has changed in " + which + (varies ? " by more than it varies." : ".");
    }

    private static String baseline(Measured measured) {
        return measured.judgement().baselineName();
    }
}
