package dev.postage.report.document.section;

import dev.postage.report.cost.Measure;
import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.BaselineNotes;
import dev.postage.report.document.text.FormattedLimitCheck;
import dev.postage.report.document.text.LimitFormatter;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.Origin;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The limits of each scenario, with the old and the new value and where each limit was set. */
final class LimitSections {
    private LimitSections() {}

    /** The broken limits, the methods that broke them, and what to do next. */
    static Section broken(ReportDocument report) {
        Content content = new Content();
        for (Measured measured : report.measured()) {
            List<LimitCheck> broken = measured.judgement().limits(Outcome.BROKEN);
            if (!broken.isEmpty()) {
                content.subsection(
                        measured.name(), new Content().add(table(broken)).add(explanation(measured)));
            }
        }
        List<String> nextSteps = BaselineNotes.afterBreach(report);
        if (!nextSteps.isEmpty()) {
            content.gap().items(Tone.PLAIN, nextSteps);
        }
        return content.toSection("Broken limits", Tone.BAD, Prominence.PROBLEM);
    }

    /** The limits that hold, and those that could not be checked. */
    static Section notBroken(ReportDocument report) {
        return new Content()
                .labelled("Limits that are met:", ofAllScenarios(report, Outcome.HELD))
                .items(Tone.PLAIN, idleLimits(report))
                .labelled("Limits that could not be checked:", ofAllScenarios(report, Outcome.UNCHECKED))
                .toSection("Limits that are not broken", Tone.STRONG, Prominence.REFERENCE);
    }

    private static Content explanation(Measured measured) {
        Content content = new Content();
        if (measured.verdict() != Word.BREACH) {
            return content;
        }
        if (measured.before().isPresent() && MetricFormatter.primaryShowsChange(measured)) {
            content.paragraph("Compared with baseline " + measured.judgement().baselineName() + ", per message: "
                    + MetricFormatter.changes(measured) + ".");
        }
        return content.add(MethodTables.explainBreach(measured));
    }

    /** Limits on the same measure follow each other, and only the first shows the measure and its values. */
    private static Table table(List<LimitCheck> checks) {
        Table table = Table.light();
        addHeadings(table.header());
        Map<Measure, List<LimitCheck>> byMeasure = checks.stream()
                .collect(Collectors.groupingBy(
                        check -> check.limit().measure(), LinkedHashMap::new, Collectors.toList()));
        for (List<LimitCheck> same : byMeasure.values()) {
            addCheck(table.row(), same.get(0));
            same.stream().skip(1).forEach(check -> addLimitOnly(table.row(), check));
        }
        return table;
    }

    private static void addLimitOnly(Table.Row row, LimitCheck check) {
        row.text("")
                .numbers("", "", "", FormattedLimitCheck.of(check).allowed())
                .add(Cell.code(LimitFormatter.limit(check.limit())))
                .text(LimitFormatter.origin(check.limit().origin()));
    }

    private static Table ofAllScenarios(ReportDocument report, Outcome outcome) {
        Table table = Table.light();
        addHeadings(table.header().text("scenario"));
        for (Measured measured : report.measured()) {
            measured.judgement().limits(outcome).stream()
                    .filter(check -> !isIdle(check))
                    .forEach(check -> addCheck(table.row().add(Cells.scenario(measured.name())), check));
        }
        return table;
    }

    /** Most default limits are on metrics that a program does not have at all. */
    private static boolean isIdle(LimitCheck check) {
        return check.outcome() == Outcome.HELD
                && check.limit().origin() instanceof Origin.BuiltIn
                && check.limit().measure().id().type().isBuiltIn()
                && check.actual().difference() <= 0
                && check.before().filter(before -> before.difference() > 0).isEmpty();
    }

    private static List<String> idleLimits(ReportDocument report) {
        long idle = report.measured().stream()
                .flatMap(measured -> measured.judgement().limits().stream())
                .filter(LimitSections::isIdle)
                .count();
        return idle == 0
                ? List.of()
                : List.of(
                        "Not listed: " + PlainText.counted(idle, "default limit") + " on metrics that are still zero.");
    }

    static Table.Row addHeadings(Table.Row header) {
        return header.text("metric")
                .numbers("baseline", "now", "change", "at most")
                .text("limit", "set by");
    }

    private static void addCheck(Table.Row row, LimitCheck check) {
        addCheck(
                row,
                check.limit().measure(),
                check.outcome(),
                FormattedLimitCheck.of(check),
                Optional.of(check.limit()));
        check.waiver().ifPresent(reason -> row.text("waived"));
    }

    /** @param limit empty if an earlier release wrote the result and did not save it */
    static Table.Row addCheck(
            Table.Row row, Measure measure, Outcome outcome, FormattedLimitCheck numbers, Optional<Limit> limit) {
        return row.text(measure.id().type().isTime() ? MetricWords.name(measure.id()) : measure.displayName())
                .numbers(numbers.before())
                .add(Cell.number(numbers.now()).in(outcome == Outcome.BROKEN ? Tone.BAD : Tone.PLAIN))
                .numbers(numbers.change(), numbers.allowed())
                .add(limit.map(LimitFormatter::limit).map(Cell::code).orElse(Cell.EMPTY))
                .text(limit.map(Limit::origin).map(LimitFormatter::origin).orElse(""));
    }
}
