package dev.postage.report.document.section.scenario;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Loop;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.size.SizeSections;
import dev.postage.report.document.section.table.Cells;
import dev.postage.report.document.text.ExactnessFormatter;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.TimeNotes;
import dev.postage.report.document.text.UnitNotes;
import dev.postage.report.document.text.VerdictFormatter;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.result.RowResult;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The main table: a row for each scenario, then a row for the overhead of each layer. Its columns are the three standard
 * metrics, the estimated time and the instructions of a cold start. The {@link OtherMetrics} follow below it.
 */
public final class CostSection {
    private static final List<MetricId> METRICS = MetricId.standard();

    private final Result report;
    private final boolean timed;
    private final Table table = Table.ruled().listing("scenario");

    private CostSection(Result report) {
        this.report = report;
        this.timed = report.measured().stream()
                .anyMatch(measured -> measured.steady().has(MetricId.time()));
    }

    public static Section of(Result report, Prominence prominence, boolean crowded) {
        return new Content()
                .gap()
                .add(new CostSection(report).table())
                .add(crowded ? OtherMetrics.essential(report) : OtherMetrics.of(report))
                .toSection("What one message costs", Tone.STRONG, prominence)
                .withRemark(remark(report));
    }

    private static String remark(Result report) {
        List<Long> messages =
                report.measured().stream().map(Measured::messages).distinct().toList();
        String over = messages.size() == 1
                ? "averaged over " + PlainText.counted(messages.getFirst(), "message")
                : "on average";
        return messages.isEmpty() ? "" : over + SizeSections.atSize(report) + UnitNotes.title(report);
    }

    private Table table() {
        table.groups().add(Cell.EMPTY).add(Cell.number("steady, per message").spanning(METRICS.size()));
        Table.Row header = table.header().text("scenario").numbers(METRICS, MetricId::displayName);
        if (timed) {
            table.groups().add(Cell.number("estimated"));
            header.numbers("time");
        }
        table.groups().add(Cell.number("cold start"));
        header.numbers("instructions").text("stability", "verdict");
        for (int i = 0; i < report.scenarios().size(); i++) {
            Result.Entry entry = report.scenarios().get(i);
            if (entry instanceof Measured measured) {
                addScenario(measured, Text.of(new Text.Link(entry.name(), "#" + BreakdownSection.id(i))));
            } else {
                table.row()
                        .add(Cells.scenario(entry.name()))
                        .add(Cell.EMPTY.spanning(header.columns() - 2))
                        .add(Cell.of(
                                Cell.Kind.VERDICT,
                                Text.of(VerdictFormatter.of(entry)).in(Tone.BAD)));
            }
        }
        addOverheads();
        return table;
    }

    private void addScenario(Measured measured, Text name) {
        Table.Row row =
                table.row().add(Cell.of(Cell.Kind.NAME, name)).each(METRICS, metric -> steady(measured, metric));
        (timed ? row.numbers(TimeNotes.duration(measured).orElse("")) : row)
                .numbers(Numbers.whole(measured.costs().cold().instructions()))
                .text(ExactnessFormatter.withSpread(measured))
                .add(Cell.of(
                        Cell.Kind.VERDICT,
                        Text.of(VerdictFormatter.of(measured)
                                        + (VerdictFormatter.mixed(measured).isPresent() ? ", mixed" : ""))
                                .in(tone(measured))));
    }

    private static Cell steady(Measured measured, MetricId metric) {
        Amount now = measured.steady().of(metric);
        Text change = MetricFormatter.before(measured, metric)
                .map(before -> Cells.change(metric, now, before))
                .orElse(Text.EMPTY);
        return Cell.number(Numbers.cost(now)).withNote(change);
    }

    private static Tone tone(Measured measured) {
        return switch (RowResult.of(measured)) {
            case PASS, ACCEPTED -> Tone.GOOD;
            case IMPROVED -> Tone.IMPROVED;
            case OVER_LIMIT -> Tone.BAD;
            case NO_LIMITS -> Tone.PLAIN;
            default -> Tone.WARNING;
        };
    }

    private void addOverheads() {
        long groups =
                report.rows().surcharges().stream().map(this::group).distinct().count();
        if (groups > 0) {
            table.row();
        }
        for (Result.Surplus overhead : report.rows().surcharges()) {
            String loops = loop(overhead.upper()) + " over " + loop(overhead.lower())
                    + (groups == 1 ? "" : ", " + group(overhead));
            String scenarios = overhead.upper() + " over " + overhead.lower();
            table.row()
                    .add(Cell.of(Cell.Kind.NAME, Text.of(loops))
                            .withNote(Text.of(loops.equals(scenarios) ? "" : scenarios)))
                    .numbers(METRICS, metric -> Numbers.signed(overhead.more().of(metric)))
                    .add(Cell.text(Text.of(percentages(overhead)).in(Tone.FAINT))
                            .spanning(table.header().columns() - METRICS.size() - 1));
        }
    }

    private String percentages(Result.Surplus overhead) {
        return report.measured(overhead.lower()).stream()
                .flatMap(lower -> METRICS.stream()
                        .filter(metric -> lower.steady().of(metric).difference() > 0)
                        .map(metric -> Numbers.growth(
                                        overhead.more().of(metric),
                                        lower.steady().of(metric)) + " " + metric.displayName()))
                .collect(Collectors.joining(", "));
    }

    private String group(Result.Surplus overhead) {
        return report.measured(overhead.upper()).flatMap(Measured::group).orElse("");
    }

    private String loop(String scenario) {
        return report.measured(scenario)
                .flatMap(Measured::loop)
                .map(Loop::label)
                .orElse("");
    }
}
