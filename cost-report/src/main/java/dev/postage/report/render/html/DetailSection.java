package dev.postage.report.render.html;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.document.Causes;
import dev.postage.report.document.Judgement;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What is behind the numbers of each scenario: methods, types, flame graphs. */
final class DetailSection {
    private static final int FEW_SCENARIOS = 3;
    private static final int MOST_ROWS = 10;

    private final Measured measured;
    private final String id;

    private DetailSection(Measured measured, String id) {
        this.measured = measured;
        this.id = id;
    }

    /**
     * The anchor of a scenario's details: its number, since a name may hold anything.
     *
     * @param index of the scenario in the report, from 0
     */
    static String id(int index) {
        return "scenario-" + (index + 1);
    }

    static Html html(ReportDocument report, List<FlameLink> flames) {
        boolean few = report.measured().size() <= FEW_SCENARIOS;
        List<Html> sections = new ArrayList<>();
        for (int i = 0; i < report.scenarios().size(); i++) {
            if (report.scenarios().get(i) instanceof Measured measured) {
                sections.add(new DetailSection(measured, id(i)).html(few, flames));
            }
        }
        return Html.of(sections);
    }

    private Html html(boolean few, List<FlameLink> flames) {
        boolean open = few || measured.verdict() == Judgement.Word.BREACH;
        Html content = Html.of(links(flames), grownOwn(), changed(), grownTypes(), methods(), types())
                .in("div id=\"" + id + "\"");
        return Html.text(measured.name())
                .in("h3")
                .in("summary")
                .line()
                .then(content)
                .in(open ? "details open" : "details")
                .line();
    }

    private Html links(List<FlameLink> flames) {
        List<Html> links = flames.stream()
                .filter(flame -> flame.scenario().equals(measured.name()))
                .map(flame -> Html.text(flame.title())
                        .in("a" + Html.attribute("href", flame.address()))
                        .in("li"))
                .toList();
        return links.isEmpty()
                ? Html.NOTHING
                : Html.of(links).in("ul class=\"flames\"").line();
    }

    private Html grownOwn() {
        Table table = new Table(id + "-grown-own", "Your own methods that grew, per message, without what they call");
        table.head("Method", ">Instructions", ">Objects", ">Bytes");
        measured.judgement()
                .grownOwnMethods()
                .forEach(growth -> table.row(Names.method(growth), cells(growth.now(), Optional.of(growth.before()))));
        return table.isEmpty() ? Html.NOTHING : table.html();
    }

    private Html changed() {
        Table table = new Table(id + "-changed", "Methods that changed most, per message, without what they call");
        table.head("Method", ">Instructions", ">Objects", ">Bytes");
        measured.causes().changedMethods().stream()
                .flatMap(List::stream)
                .limit(MOST_ROWS)
                .forEach(change -> table.row(Names.method(change), cells(change.now(), Optional.of(change.before()))));
        return table.isEmpty() ? Html.NOTHING : table.html();
    }

    private Html grownTypes() {
        Table table = new Table(id + "-grown-types", "Allocated types that grew most, per message");
        table.head("Type", ">Objects", ">Bytes");
        measured.judgement()
                .grownTypes()
                .forEach(growth ->
                        table.row(Names.type(growth.type()), cells(growth.now(), Optional.of(growth.before()))));
        return table.isEmpty() ? Html.NOTHING : table.html();
    }

    private Html methods() {
        Table table = new Table(id + "-methods", "Costliest methods, per message, without what they call");
        table.head("Method", ">Instructions", ">Objects", ">Bytes");
        measured.causes().topMethods().stream()
                .limit(MOST_ROWS)
                .forEach(method -> table.row(Names.method(method.method()), cells(method.now(), method.baseline())));
        return table.isEmpty() ? Html.NOTHING : table.html();
    }

    private List<Html> cells(Counts now, Optional<Counts> before) {
        List<Html> cells = new ArrayList<>();
        for (Metric metric : Metric.values()) {
            cells.add(Change.cell(amount(metric.of(now)), before.map(counts -> amount(metric.of(counts)))));
        }
        return cells;
    }

    private Html types() {
        Table table = new Table(id + "-types", "Allocated types, per message");
        table.head("Type", ">Objects", ">Bytes");
        for (Causes.TypeCost type :
                measured.causes().types().stream().limit(MOST_ROWS).toList()) {
            table.row(Names.type(type.type()), cells(type.now(), type.baseline()));
        }
        return table.isEmpty() ? Html.NOTHING : table.html();
    }

    private List<Html> cells(Allocation now, Optional<Allocation> before) {
        return List.of(
                Change.cell(amount(now.blocks()), before.map(earlier -> amount(earlier.blocks()))),
                Change.cell(amount(now.bytes()), before.map(earlier -> amount(earlier.bytes()))));
    }

    private Amount amount(long difference) {
        return new Amount(difference, measured.messages());
    }
}
