package dev.postage.report.watch.output;

import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.ShortNames;
import dev.postage.report.watch.costs.ServiceLoad;
import dev.postage.report.watch.costs.ServiceTotals;
import dev.postage.report.watch.output.TopRow.Column;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lays out the live table for a screen of a given size. */
public final class TopTable {
    private static final int MIN_NAME_WIDTH = 20;
    private static final int MAX_PROBLEMS = 2;
    /** The two headings, and the empty lines below both parts. */
    private static final int FRAME_LINES = 4;

    /** The columns that a narrow screen loses, in this order. */
    private static final List<Column> EXPENDABLE =
            List.of(Column.MAX_BYTES, Column.FAILED, Column.MAX_INSTRUCTIONS, Column.COUNT, Column.HTTP, Column.SQL);

    private final ServiceTotals totals;
    private final List<TopRow> requests = new ArrayList<>();
    private final List<TopRow> background = new ArrayList<>();
    private final Map<Column, Integer> widths = new EnumMap<>(Column.class);
    private final int width;
    private final int gap;

    /** @param width the number of columns of the screen */
    public TopTable(ServiceTotals totals, ServiceLoad load, TopOrder order, int width) {
        this.totals = totals;
        this.width = width;
        totals.requests().forEach((name, row) -> requests.add(TopRow.ofRequests(name, row, load)));
        totals.background().keySet().forEach(name -> background.add(TopRow.ofBackground(name, load)));
        requests.sort(comparator(order));
        background.sort(comparator(order));
        chooseColumns();
        this.gap = nameWidth(2) >= 2 * MIN_NAME_WIDTH ? 2 : 1;
    }

    private static Comparator<TopRow> comparator(TopOrder order) {
        return order == TopOrder.NAME
                ? Comparator.comparing(TopRow::name)
                : Comparator.comparing((TopRow row) -> row.value(order))
                        .thenComparing(row -> row.value(TopOrder.LOAD))
                        .thenComparing(row -> row.value(TopOrder.COUNT))
                        .reversed();
    }

    private void chooseColumns() {
        for (Column column : Column.values()) {
            if (column.metric.isEmpty() || totals.metrics().contains(column.metric)) {
                widths.put(
                        column,
                        Stream.concat(requests.stream(), background.stream())
                                .mapToInt(row -> row.cell(column).length())
                                .reduce(column.heading.length(), Math::max));
            }
        }
        for (Column column : EXPENDABLE) {
            if (nameWidth(1) < MIN_NAME_WIDTH) {
                widths.remove(column);
            }
        }
    }

    private int nameWidth(int spaces) {
        return width
                - widths.values().stream().mapToInt(column -> column + spaces).sum();
    }

    /**
     * The table and its notes. On a tiny screen, they still need to be clipped.
     *
     * @param height the number of lines; the background gets a quarter of the rows, and any that the requests leave
     */
    public List<String> lines(int height) {
        List<String> notes = notes();
        int room = Math.max(3, height - notes.size() - FRAME_LINES);
        int forBackground = Math.min(background.size(), Math.max(Math.max(1, room / 4), room - requests.size()));
        List<String> lines = new ArrayList<>();
        lines.add(line(column -> column.heading, "per request"));
        lines.addAll(rows(requests, room - forBackground));
        if (!background.isEmpty()) {
            lines.add("");
            lines.add(line(
                    column -> background.getFirst().cell(column).isEmpty() ? "" : column.heading,
                    "background per second"));
            lines.addAll(rows(background, forBackground));
        }
        lines.add("");
        lines.addAll(notes);
        return lines;
    }

    private List<String> rows(List<TopRow> rows, int room) {
        int shown = rows.size() <= room ? rows.size() : room - 1;
        List<String> lines = new ArrayList<>();
        rows.subList(0, shown).forEach(row -> lines.add(line(row::cell, row.name())));
        if (shown < rows.size()) {
            lines.add(line(_ -> "", "and " + Numbers.whole(rows.size() - shown) + " more"));
        }
        return lines;
    }

    private String line(Function<Column, String> cells, String name) {
        StringBuilder line = new StringBuilder();
        widths.forEach((column, size) -> {
            String cell = cells.apply(column);
            line.append(" ".repeat(size - cell.length())).append(cell).append(" ".repeat(gap));
        });
        int room = Math.max(MIN_NAME_WIDTH, nameWidth(gap));
        return line + PlainText.shortened(ShortNames.fitted(name, room), room);
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        notes.add("instr, bytes: the mean so far, without first requests and one-time work");
        if (requests.stream().anyMatch(row -> !row.inflated().isEmpty())) {
            notes.add(TopRow.WARM_UP + " a first request, or a maximum that may include one-time work");
        }
        totals.problems().stream()
                .limit(MAX_PROBLEMS)
                .forEach(problem -> notes.add("Note: " + PlainText.printable(problem)));
        if (totals.problems().size() > MAX_PROBLEMS) {
            notes.add("Note: more is missing from the counts; 'postage read' has the details");
        }
        return notes;
    }
}
