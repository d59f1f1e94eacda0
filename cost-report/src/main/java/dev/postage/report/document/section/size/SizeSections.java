package dev.postage.report.document.section.size;

import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.cost.size.Curve;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.table.Sides;
import dev.postage.report.document.text.Formulas;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.result.SizeDetails;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** How the cost grows with the size of a message. These sections are empty unless a scenario has sizes. */
public final class SizeSections {
    private static final int MAX_LINE_WIDTH = 116;

    private SizeSections() {}

    /** The formulas and charts of each scenario. */
    public static Section formulas(Result report, Prominence prominence) {
        Content content = new Content();
        List<Measured> scenarios = report.measured();
        for (int i = 0; i < scenarios.size(); i++) {
            Measured measured = scenarios.get(i);
            Sides sides = Sides.of(report, measured);
            String id = "sizes-" + i;
            measured.scaling()
                    .ifPresent(details -> content.subsection(
                            measured.name(),
                            new SizeCharts(details, sides).of(id).add(formulas(details, sides))));
        }
        return content.toSection("How the cost grows with size", Tone.STRONG, prominence);
    }

    /** A row for each metric that grows, one sentence for all others, and the places that grow faster than linearly. */
    public static Content formulas(SizeDetails details, Sides sides) {
        List<Curve> growing = growing(details);
        List<String> constant = ordered(details)
                .filter(curve -> !growing.contains(curve))
                .map(Formulas::of)
                .toList();
        Content content = new Content()
                .paragraph("Measured at sizes n = "
                        + PlainText.enumerated(
                                details.sizes().stream().map(Numbers::whole).toList())
                        + ". The rest of the report is for size " + Numbers.whole(details.largest()) + ".");
        if (!growing.isEmpty()) {
            content.add(table(details, growing, sides));
        }
        Stream<Curve> fixed = growing.stream().flatMap(now -> details.steeperBefore(now).stream());
        return content.items(Tone.PLAIN, constantLines(constant))
                .items(superlinear(growing.stream(), curve -> Formulas.className(curve) + ": "))
                .items(superlinear(
                        fixed,
                        old -> "no longer " + Formulas.name(old.complexity().orElseThrow()) + ": " + sides.before()
                                + " had "));
    }

    /** The curves that are not constant, or were not in the baseline. */
    static List<Curve> growing(SizeDetails details) {
        return ordered(details)
                .filter(curve -> Stream.concat(Stream.of(curve), details.before(curve).stream())
                        .anyMatch(side -> !side.complexity().equals(Optional.of(Complexity.CONSTANT))))
                .toList();
    }

    private static Stream<Curve> ordered(SizeDetails details) {
        return details.curves().stream()
                .sorted(Comparator.comparing((Curve curve) ->
                                SizeDetails.metric(curve).type().isTime())
                        .thenComparing(SizeDetails::metric, MetricWords.ORDER));
    }

    /** The baseline's curve, if it has another class. */
    static Optional<Curve> inOtherClass(SizeDetails details, Curve now) {
        return details.before(now).filter(old -> !old.complexity().equals(now.complexity()));
    }

    private static Table table(SizeDetails details, List<Curve> curves, Sides sides) {
        List<Long> predicted = details.predictedSize().stream().toList();
        Table table = Table.light().listing("class");
        table.header()
                .text("class", "per message")
                .numbers(predicted, size -> "predicted at size " + Numbers.whole(size));
        for (Curve curve : curves) {
            addRow(table, Text.of(Formulas.className(curve)), curve, predicted);
            inOtherClass(details, curve).ifPresent(old -> {
                String label = "  " + sides.before() + ": " + Formulas.className(old);
                addRow(table, Text.of(label).in(Tone.FAINT), old, predicted);
            });
        }
        return table;
    }

    private static void addRow(Table table, Text label, Curve curve, List<Long> predicted) {
        table.row()
                .add(Cell.text(label))
                .add(Cell.text(Formulas.of(curve)).in(label.tone()))
                .each(
                        predicted,
                        size -> Cell.number(Formulas.predicted(curve, size)).in(label.tone()));
    }

    /** Breaks the constant metrics into lines. A service has too many constant metrics for one line. */
    private static List<String> constantLines(List<String> amounts) {
        List<String> lines = new ArrayList<>();
        for (String amount : amounts) {
            int last = lines.size() - 1;
            if (last >= 0 && lines.get(last).length() + amount.length() <= MAX_LINE_WIDTH) {
                lines.set(last, lines.get(last) + ", " + amount);
            } else {
                lines.add("constant: " + amount);
            }
        }
        return lines;
    }

    /** One place tends to drive several metrics, and is named only for the first. Time follows from the others. */
    private static List<Text> superlinear(Stream<Curve> curves, Function<Curve, String> opening) {
        Map<String, Text> byPlace = new LinkedHashMap<>();
        curves.filter(curve -> curve.complexity()
                        .filter(found -> found.isWorseThan(Complexity.LINEAR))
                        .isPresent())
                .filter(curve -> !SizeDetails.metric(curve).type().isTime())
                .forEach(curve -> SizeDiagnosis.sources(curve)
                        .forEach((place, source) -> byPlace.putIfAbsent(
                                curve.complexity() + place,
                                Text.of(opening.apply(curve)).then(source))));
        return List.copyOf(byPlace.values());
    }

    /** The counts behind the formulas. */
    public static Section points(Result report) {
        Content content = new Content();
        for (Measured measured : report.measured()) {
            measured.scaling()
                    .ifPresent(
                            details -> content.labelled(measured.name(), points(details, Sides.of(report, measured))));
        }
        return content.toSection("Measured at each size", Tone.STRONG, Prominence.DETAIL)
                .withRemark("per message");
    }

    private static Table points(SizeDetails details, Sides sides) {
        Table table = Table.light().listing("size");
        table.header().text("size").numbers(details.sizes(), Numbers::whole);
        for (Curve curve : growing(details)) {
            MetricId metric = SizeDetails.metric(curve);
            Function<Curve.Point, String> value = point -> Formulas.number(metric, point.value());
            table.row().text(MetricWords.scaledName(metric)).numbers(curve.points(), value);
            details.before(curve)
                    .ifPresent(old -> table.row()
                            .add(Cell.text("  " + sides.before()).in(Tone.FAINT))
                            .each(
                                    old.points(),
                                    point -> Cell.number(value.apply(point)).in(Tone.FAINT)));
        }
        return table;
    }

    /** Words to follow "per message", such as {@code " at size 80"}; the empty string for a scenario without sizes. */
    public static String atSize(Measured measured) {
        return measured.scaling()
                .map(details -> " at size " + Numbers.whole(details.largest()))
                .orElse("");
    }

    /** The size to name in the title of a table of all scenarios; empty unless they share one. */
    public static String atSize(Result report) {
        List<String> all =
                report.measured().stream().map(SizeSections::atSize).distinct().toList();
        return all.size() == 1 ? all.getFirst() : "";
    }
}
