package dev.postage.report.render.html;

import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.BreachWords;
import dev.postage.report.render.text.FormattedLimitCheck;
import dev.postage.report.render.text.LimitFormatter;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import java.util.List;

/** Limits: the broken ones in full, the others in a fold. */
final class LimitSection {
    private LimitSection() {}

    static Html broken(ReportDocument report) {
        Table table = table(report, "broken", "Broken limits", Outcome.BROKEN);
        List<Html> notes = BreachWords.notes(report).stream()
                .map(note -> Html.text(note).in("p").line())
                .toList();
        return table.isEmpty() ? Html.NOTHING : table.html().then(Html.of(notes));
    }

    static Html held(ReportDocument report) {
        Table held = table(report, "held", "Limits that hold", Outcome.HELD);
        Table unchecked =
                table(report, "unchecked", "Limits on growth with nothing comparable to grow from", Outcome.UNCHECKED);
        return Html.of(
                held.isEmpty() ? Html.NOTHING : held.html(), unchecked.isEmpty() ? Html.NOTHING : unchecked.html());
    }

    private static Table table(ReportDocument report, String id, String caption, Outcome outcome) {
        Table table = new Table(id, caption);
        table.head("Scenario", "Limit", ">Baseline", ">Now", ">Change", ">At most", "Set by");
        for (Measured measured : report.measured()) {
            measured.judgement().limits(outcome).forEach(check -> table.row(Html.text(measured.name()), cells(check)));
        }
        return table;
    }

    private static List<Html> cells(LimitCheck check) {
        FormattedLimitCheck numbers = FormattedLimitCheck.of(check);
        String now = check.outcome() == Outcome.BROKEN ? "td class=\"number bad\"" : "td class=\"number\"";
        return List.of(
                Table.cell(Html.text(LimitFormatter.limit(check.limit())).in("code")),
                Table.number(numbers.before()),
                Html.text(numbers.now()).in(now),
                Table.number(numbers.change()),
                Table.number(numbers.allowed()),
                Table.cell(Html.text(LimitFormatter.origin(check.limit().origin()))));
    }
}
