package dev.postage.report.document.section.table;

import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Phase;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Noun;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.Breaches;
import dev.postage.report.document.text.FormattedLimitCheck;
import dev.postage.report.document.text.LimitFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.Bound;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.Origin;
import java.util.ArrayList;
import java.util.List;

/** The limits of each scenario, with the old and the new value and where each limit was set. */
public final class LimitSections {
    private LimitSections() {}

    /** The limits that hold, and those that could not be checked. */
    public static Section notBroken(Result report) {
        List<LimitCheck> held = report.measured().stream()
                .flatMap(measured -> measured.judgement().limits(Outcome.HELD).stream())
                .toList();
        List<String> notes = new ArrayList<>();
        Breaches.widened(held).ifPresent(notes::add);
        long idle = held.stream().filter(LimitSections::isIdle).count();
        if (idle > 0) {
            notes.add("Not listed: " + PlainText.counted(idle, "default limit") + " on metrics that are still zero.");
        }
        return new Content()
                .labelled("Limits that are met:", ofAllScenarios(report, Outcome.HELD))
                .items(Tone.PLAIN, notes)
                .labelled("Limits that could not be checked:", ofAllScenarios(report, Outcome.UNCHECKED))
                .toSection("Other limits", Tone.STRONG, Prominence.REFERENCE);
    }

    /** Each measure with its values and its strictest limit, and then the further limits on the same measures. */
    public static Table broken(List<LimitCheck> ranked, Sides sides, String atSize) {
        Table table = Table.light().listing(Noun.Special.BROKEN_LIMIT);
        boolean steady =
                ranked.stream().allMatch(check -> check.limit().measure().phase() == Phase.STEADY);
        table.header()
                .text((steady ? "per message" : "metric")
                        + (ranked.stream().allMatch(check -> check.classes().isPresent()) ? "" : atSize))
                .numbers(sides.before(), sides.now(), "change")
                .text("limit", "set by");
        List<LimitCheck> strictest = Breaches.strictest(ranked);
        strictest.forEach(check -> addLimit(addValues(table.row(), check), check));
        ranked.stream()
                .filter(check -> !strictest.contains(check))
                .forEach(check ->
                        addLimit(table.row().text(nameOf(check.limit().measure()) + " too", "", "", ""), check));
        return table;
    }

    private static Table ofAllScenarios(Result report, Outcome outcome) {
        Table table = Table.light().listing("scenario");
        table.header()
                .text("scenario", "metric")
                .numbers("baseline", Sides.now(report), "change", "at most")
                .text("limit", "set by");
        for (Measured measured : report.measured()) {
            measured.judgement().limits(outcome).stream()
                    .filter(check -> !isIdle(check))
                    .forEach(check -> addCheck(table.row().add(Cells.scenario(measured.name())), check));
        }
        return table;
    }

    /**
     * Whether a check is a default limit on a metric that is zero on both sides. Most default limits are on metrics
     * that a program does not have at all.
     */
    private static boolean isIdle(LimitCheck check) {
        return check.outcome() == Outcome.HELD
                && check.limit().origin() instanceof Origin.BuiltIn
                && check.limit().measure().id().type().isBuiltIn()
                && check.actual().difference() <= 0
                && check.before().filter(before -> before.difference() > 0).isEmpty();
    }

    private static void addCheck(Table.Row row, LimitCheck check) {
        addLimit(addValues(row, check).numbers(FormattedLimitCheck.of(check).allowed()), check);
        check.waiver().ifPresent(_ -> row.text("waived"));
    }

    private static Table.Row addValues(Table.Row row, LimitCheck check) {
        return addValues(row, check.limit().measure(), check.outcome(), FormattedLimitCheck.of(check));
    }

    public static Table.Row addValues(Table.Row row, Measure measure, Outcome outcome, FormattedLimitCheck numbers) {
        return row.text(nameOf(measure))
                .numbers(numbers.before())
                .add(Cell.number(numbers.now()).in(outcome == Outcome.BROKEN ? Tone.BAD : Tone.PLAIN))
                .numbers(numbers.change());
    }

    private static String nameOf(Measure measure) {
        return measure.id().type().isTime() ? MetricWords.name(measure.id()) : measure.displayName();
    }

    private static void addLimit(Table.Row row, LimitCheck check) {
        Limit limit = check.limit();
        // users know their own limits by their syntax, but have never seen a default with two parts
        boolean unfamiliar = limit.origin() instanceof Origin.BuiltIn
                && limit.bound() instanceof Bound.Growth growth
                && growth.floor().signum() > 0;
        // the value of the option would repeat the limit
        row.add(
                        unfamiliar
                                ? Cell.text(LimitFormatter.inWords(limit, check.before(), "message"))
                                : Cell.code(LimitFormatter.limit(limit)))
                .text(LimitFormatter.briefOrigin(limit.origin()));
    }
}
