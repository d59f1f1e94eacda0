package dev.postage.report.result;

import dev.postage.report.cost.waste.Waste;
import java.util.function.Predicate;

/** Removes advice from rows that were judged elsewhere, such as those of a cost test. */
public record AdviceFilter(Predicate<Waste> kept) {
    public Draft applyTo(Draft report) {
        return report.mapScenarios(each -> each.with(
                each.judgement(), each.metricDetails(), each.sourceLines().map(this::applyTo)));
    }

    private SourceLines applyTo(SourceLines lines) {
        return new SourceLines(
                lines.culprits(),
                lines.costliest(),
                lines.ownersByCaller(),
                lines.missing(),
                lines.leaks(),
                lines.startup(),
                lines.advice().stream().filter(kept).toList(),
                lines.methods(),
                lines.gain(),
                lines.ignoresDate());
    }
}
