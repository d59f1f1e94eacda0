package dev.postage.report.document.format;

import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.LineBreaks;
import dev.postage.report.document.text.MethodNames;
import dev.postage.report.document.text.PlainText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lays out a table in a monospaced font, making each column as wide as its widest cell. */
final class TextTable {
    private static final int GAP = 2;
    private static final int MAX_NAME_WIDTH = 40;
    private static final int NAME_WIDTH_STEP = 10;
    private static final int MIN_TEXT_WIDTH = 12;

    /** An empty row stands for a rule. */
    private final List<List<Cell>> rows = new ArrayList<>();

    private final int[] widths;
    private final int[] minWidths;
    private final Function<Text, String> paint;
    private final int nameWidth;
    private final int room;
    private final boolean shortens;
    private final boolean stacks;
    private int gap = GAP;

    /**
     * @param room the width in columns; a row that is still too wide after narrowing its texts continues on the next line
     * @param shortens whether texts may be shortened to their columns; numbers never are
     * @param paint makes a text printable and adds its colour
     */
    TextTable(Table table, int room, boolean shortens, Function<Text, String> paint) {
        this.room = room;
        this.shortens = shortens;
        this.paint = paint;
        List<String> names = names(table);
        nameWidth = IntStream.iterate(MAX_NAME_WIDTH, width -> width + NAME_WIDTH_STEP)
                .filter(width -> keepsApart(names, width))
                .findFirst()
                .orElseThrow();
        widths = new int[table.columns()];
        minWidths = new int[widths.length];
        Arrays.fill(minWidths, shortens ? MIN_TEXT_WIDTH : TextRow.MIN_WRAPPED_WIDTH);
        addHeader(table.groups(), Tone.FAINT);
        addHeader(table.header(), table.isRuled() ? Tone.STRONG : Tone.FAINT);
        if (table.isRuled()) {
            rows.add(List.of());
        }
        table.rows().forEach(row -> add(withNotes(row)));
        if (!names.isEmpty() && width(0, widths.length) > room) {
            keepApart(names);
        }
        if (shortens) {
            narrow();
        }
        stacks = width(0, widths.length) > room && rows.stream().anyMatch(TextTable::endsWithClauses);
        if (stacks) {
            widths[widths.length - 1] = 0;
        }
        narrow();
        int excess = width(0, widths.length) - room;
        // crowded columns are easier to read than rows of two lines
        gap = excess > 0 && excess < widths.length ? 1 : GAP;
    }

    private static List<String> names(Table table) {
        return table.rows().stream()
                .flatMap(row -> row.cells().stream())
                .filter(cell -> cell.kind() == Cell.Kind.NAME)
                .map(cell -> PlainText.printable(cell.text().plain()))
                .distinct()
                .toList();
    }

    /** The names of benchmarks may differ only in the middle, which shortening removes. */
    private static boolean keepsApart(List<String> names, int width) {
        return names.stream()
                        .map(name -> MethodNames.fitted(name, width))
                        .distinct()
                        .count()
                == names.size();
    }

    /** Sets how narrow the first column, which has the names, may get. */
    private void keepApart(List<String> names) {
        int least = widths[0];
        while (least > minWidths[0] && keepsApart(names, least - 1)) {
            least--;
        }
        minWidths[0] = least;
    }

    private void narrow() {
        for (int excess = width(0, widths.length) - room; excess > 0; excess--) {
            IntStream.range(0, widths.length)
                    .filter(column -> widths[column] > minWidths[column])
                    .boxed()
                    .max(Comparator.comparingInt(column -> widths[column]))
                    .ifPresent(widest -> widths[widest]--);
        }
    }

    List<String> lines() {
        Text rule = Text.of("-".repeat(Math.min(room, width(0, widths.length)))).in(Tone.FAINT);
        if (stacks) {
            return rows.stream()
                    .filter(row -> !row.isEmpty())
                    .flatMap(this::stacked)
                    .toList();
        }
        return rows.stream()
                .flatMap(row -> row.isEmpty() ? Stream.of(paint.apply(rule)) : lines(row))
                .toList();
    }

    private static boolean endsWithClauses(List<Cell> row) {
        return !row.isEmpty() && row.get(row.size() - 1).kind() == Cell.Kind.CLAUSES;
    }

    /** The last cell goes below the others, with line breaks between its clauses. */
    private Stream<String> stacked(List<Cell> row) {
        Cell last = row.get(row.size() - 1);
        List<String> below = new ArrayList<>();
        for (String clause : shown(last).split("(?<=[,;]) ", -1)) {
            int end = below.size() - 1;
            if (end >= 0 && !below.get(end).endsWith(";") && PlainText.width(below.get(end) + " " + clause) <= room) {
                below.set(end, below.get(end) + " " + clause);
            } else {
                LineBreaks.wrap(clause, room - LineBreaks.HANGING_INDENT.length())
                        .forEach(part -> below.add(LineBreaks.HANGING_INDENT + part));
            }
        }
        return Stream.concat(
                lines(row.subList(0, row.size() - 1)),
                below.stream()
                        .map(text -> paint.apply(Text.of(text).in(last.text().tone()))));
    }

    private void addHeader(Table.Row header, Tone tone) {
        if (!header.isEmpty()) {
            add(header.cells().stream().map(cell -> cell.in(tone)).toList());
        }
    }

    private List<Cell> withNotes(Table.Row row) {
        Stream<Cell> notes = row.cells().stream()
                .filter(Cell::isNumber)
                .map(cell -> Cell.of(Cell.Kind.NUMBER, cell.note()))
                .limit(widths.length - row.columns());
        return Stream.concat(row.cells().stream(), notes).toList();
    }

    private void add(List<Cell> row) {
        int column = 0;
        for (Cell cell : row) {
            if (cell.span() == 1) {
                widths[column] = Math.max(widths[column], PlainText.width(shown(cell)));
                if (cell.isNumber()) {
                    minWidths[column] = widths[column];
                }
            }
            column += cell.span();
        }
        rows.add(row);
    }

    private Stream<String> lines(List<Cell> row) {
        TextRow line = new TextRow(room, gap, paint);
        int column = 0;
        for (Cell cell : row) {
            String shown = (shortens || cell.kind() == Cell.Kind.NAME) && cell.span() == 1
                    ? MethodNames.fitted(shown(cell), widths[column])
                    : shown(cell);
            line.add(Text.of(shown).in(cell.text().tone()), width(column, cell.span()), cell.isNumber());
            column += cell.span();
        }
        return line.lines().stream();
    }

    private int width(int column, int span) {
        return Arrays.stream(widths, column, column + span).sum() + gap * Math.max(0, span - 1);
    }

    private String shown(Cell cell) {
        String text = PlainText.printable(cell.text().plain());
        return cell.kind() == Cell.Kind.NAME ? MethodNames.fitted(text, nameWidth) : text;
    }
}
