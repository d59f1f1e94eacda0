package dev.postage.report.document.section.comparison;

import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.table.ItemTables;
import dev.postage.report.document.section.table.MethodTables;
import dev.postage.report.document.section.table.Sides;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.result.Fresh;
import dev.postage.report.result.Judgement.Word;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.Changes;
import dev.postage.report.verdict.ItemGrowth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Explains the changes against the baseline that broke no limit. */
public final class ChangeSections {
    private static final int MAX_NAMED = 5;

    private ChangeSections() {}

    /** A section for each baseline, with the methods, types and items that changed in scenarios that broke no limit. */
    public static List<Section> sinceBaseline(Result report) {
        Map<String, List<Measured>> byBaseline = report.measured().stream()
                .filter(measured ->
                        measured.verdict() != Word.BREACH && changes(measured).isPresent())
                .collect(Collectors.groupingBy(ChangeSections::baseline, LinkedHashMap::new, Collectors.toList()));
        return byBaseline.entrySet().stream()
                .map(entry -> since(report, entry.getValue())
                        .toSection("Changes since " + entry.getKey(), Tone.STRONG, Prominence.DETAIL))
                .toList();
    }

    private static Content since(Result report, List<Measured> scenarios) {
        Content content = new Content();
        for (Measured measured : scenarios) {
            Content causes = new MethodTables(MetricFormatter.comparedInReport(measured), measured.messages())
                    .changes(changes(measured).orElseThrow())
                    .add(ItemTables.BRIEF.changes(
                            changedItems(measured), "changed", measured.messages(), Sides.of(report, measured)));
            if (!causes.isEmpty()) {
                content.subsection(measured.name(), totals(measured).add(causes));
            }
        }
        return content;
    }

    private static Content totals(Measured measured) {
        return MetricFormatter.primaryShowsChange(measured)
                ? new Content().paragraph("Per message: " + MetricFormatter.changes(measured) + ".")
                : new Content();
    }

    private static List<ItemGrowth> changedItems(Measured measured) {
        return measured.metricDetails().changedItems().stream()
                .filter(item -> !MetricWords.isLowLevel(item.metric()))
                .toList();
    }

    /** The methods and types that changed most; empty without a comparable baseline. */
    static Optional<Changes> changes(Measured measured) {
        // JSON written by older releases has only the methods
        Optional<Changes> stored = measured.causes()
                .changedMethods()
                .map(methods -> new Changes(methods.stream().limit(MAX_NAMED).toList(), List.of()));
        return measured.fresh()
                .map(Fresh::changes)
                .orElse(stored)
                .filter(_ -> measured.before().isPresent());
    }

    private static String baseline(Measured measured) {
        return measured.judgement().baselineName();
    }
}
