package dev.postage.report.document.section.scenario;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.diagnosis.LineSections;
import dev.postage.report.document.section.table.Cells;
import dev.postage.report.document.section.table.ItemTables;
import dev.postage.report.document.section.table.MethodTables;
import dev.postage.report.document.section.table.TimeTables;
import dev.postage.report.document.text.Durations;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.result.Causes;
import dev.postage.report.result.Judgement.Word;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.MethodGrowth;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** For each scenario: links to its flame graphs, its methods and allocated types with their cost and its change, and its items. */
public final class BreakdownSection {
    private static final int MAX_OPEN_SCENARIOS = 3;
    private static final int MAX_ROWS = 10;
    private static final String WITHOUT_CALLEES = ", per message, excluding callees";

    private final Measured measured;
    private final Content content = new Content();

    /** A table row: a method or a type, with its counts now and in the baseline. */
    private record Item(Text name, Counts now, Optional<Counts> before) {}

    private BreakdownSection(Measured measured) {
        this.measured = measured;
    }

    /** The link target of the scenario at an index from 0. It is numbered because a name may contain anything. */
    static String id(int index) {
        return "scenario-" + (index + 1);
    }

    public static Section of(Result report, Function<String, List<Text>> flameLinks) {
        boolean few = report.measured().size() <= MAX_OPEN_SCENARIOS;
        Content content = new Content();
        for (int i = 0; i < report.scenarios().size(); i++) {
            if (report.scenarios().get(i) instanceof Measured measured) {
                Content details = new BreakdownSection(measured).details(flameLinks.apply(measured.name()));
                content.add(new Block.Details(
                        id(i), measured.name(), few || measured.verdict() == Word.BREACH, details.blocks()));
            }
        }
        return content.toSection("Cost breakdown", Tone.STRONG, Prominence.BREAKDOWN);
    }

    private Content details(List<Text> flameLinks) {
        Causes causes = measured.causes();
        content.items(flameLinks).add(LineSections.costliest(measured)).add(TimeTables.all(measured));
        addMethods(
                "Your own methods that grew",
                measured.judgement().grown().ownMethods().stream().map(BreakdownSection::item));
        addMethods(
                "Methods that changed most",
                causes.changedMethods().orElse(List.of()).stream().map(BreakdownSection::item));
        addTypes(
                "Allocated types that grew most",
                measured.judgement().grown().types().stream()
                        .map(type -> item(type.type(), type.now(), Optional.of(type.before()))));
        addMethods("Most expensive methods", causes.topMethods().stream().map(BreakdownSection::item));
        MetricId.extras(MetricFormatter.primaryAnd(measured.metrics(), _ -> true))
                .forEach(this::addMethodsWithMost);
        addTypes(
                "Allocated types", causes.types().stream().map(type -> item(type.type(), type.now(), type.baseline())));
        return content.add(new ItemTables(true).costs(measured.metricDetails().items(), measured.metrics()));
    }

    private void addMethodsWithMost(MetricId metric) {
        add(
                "Methods with the most " + MetricWords.scaledName(metric) + WITHOUT_CALLEES,
                "method",
                metric.type().isBuiltIn() ? List.of(metric) : MetricFormatter.primary(measured.metrics()),
                measured.causes().topMethods().stream()
                        .filter(method -> metric.of(method.now()) > 0)
                        .sorted(Comparator.comparingLong(method -> -metric.of(method.now())))
                        .map(BreakdownSection::item));
    }

    private static Item item(MethodGrowth growth) {
        return new Item(Cells.method(growth), growth.now(), Optional.of(growth.before()));
    }

    private static Item item(Causes.MethodCost method) {
        return new Item(Cells.method(method.method()), method.now(), method.baseline());
    }

    private static Item item(String type, Allocation now, Optional<Allocation> before) {
        Function<Allocation, Counts> counts = allocation -> new Counts(0, allocation.blocks(), allocation.bytes());
        return new Item(Cells.type(type), counts.apply(now), before.map(counts));
    }

    private void addMethods(String title, Stream<Item> methods) {
        List<Item> rows = methods.limit(MAX_ROWS).toList();
        List<MetricId> broken = MetricFormatter.broken(measured);
        List<MetricId> metrics = MetricFormatter.primaryAnd(
                measured.metrics(),
                metric -> broken.contains(metric) && rows.stream().anyMatch(row -> metric.of(row.now()) != 0));
        add(title + WITHOUT_CALLEES, "method", metrics, rows.stream());
    }

    private void addTypes(String title, Stream<Item> types) {
        add(title + ", per message", "type", MethodTables.TYPE_METRICS, types);
    }

    private void add(String caption, String nameHeading, List<MetricId> metrics, Stream<Item> items) {
        Table table = Table.light();
        table.header().text(nameHeading).numbers(metrics, MetricWords::scaledName);
        items.limit(MAX_ROWS)
                .forEach(item -> table.row().add(Cell.text(item.name())).each(metrics, metric -> cell(item, metric)));
        content.labelled(caption, table);
    }

    private Cell cell(Item item, MetricId metric) {
        Amount now = perMessage(metric, item.now());
        Text change = item.before()
                .filter(_ -> !MetricFormatter.lacksBaseline(measured, metric))
                // a method that ran but has no time in the baseline was priced with another table
                .filter(before -> !metric.type().isTime() || metric.of(before) != 0 || before.equals(Counts.ZERO))
                .map(before -> Cells.change(metric, now, perMessage(metric, before)))
                .orElse(Text.EMPTY);
        String cost = metric.type().isTime() ? Durations.of(now) : Numbers.cost(now);
        return Cell.number(now.difference() == 0 ? "0" : cost).withNote(change);
    }

    private Amount perMessage(MetricId metric, Counts counts) {
        return MetricWords.scaled(metric, new Amount(metric.of(counts), measured.messages()));
    }
}
