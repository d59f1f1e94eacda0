package dev.postage.report.document.format;

import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.LineBreaks;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.ShortNames;
import dev.postage.report.runs.ServiceRow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lays out a table in a monospaced font, making each column as wide as its widest cell. */
final class TextTable {
    private static final int GAP = 2;
    private static final int MAX_ALIGNED_WIDTH = 44;
    private static final int MIN_TEXT_WIDTH = 12;

    /** An empty row stands for a rule. */
    private final List<List<Cell>> rows = new ArrayList<>();

    private final int[] widths;
    private final int[] minWidths;
    private final Function<Text, String> paint;
    private final int room;
    private final boolean stacks;
    private int gap = GAP;

    /**
     * @param room the width in columns; a row that is still too wide after narrowing its texts continues on the next line
     * @param shortens whether any text may lose its package and file; otherwise only long names do
     * @param paint makes a text printable and adds its colour
     */
    TextTable(Table table, int room, boolean shortens, Function<Text, String> paint) {
        this.room = room;
        this.paint = paint;
        widths = new int[table.columns()];
        minWidths = new int[widths.length];
        Arrays.fill(minWidths, shortens ? MIN_TEXT_WIDTH : TextRow.MIN_WRAPPED_WIDTH);
        addHeader(table.groups(), Tone.FAINT);
        addHeader(table.header(), table.isRuled() ? Tone.STRONG : Tone.FAINT);
        if (table.isRuled()) {
            rows.add(List.of());
        }
        table.rows().forEach(row -> rows.add(withNotes(row)));
        measure();
        if (excess() > 0 && widths[0] > TextRow.MIN_WRAPPED_WIDTH) {
            nameServicesOnce();
        }
        shorten(ShortNames::withoutPackage, shortens, _ -> 0);
        shorten(ShortNames::withoutFile, shortens, column -> widths[column] - excess());
        stacks = excess() > 0 && rows.stream().anyMatch(TextTable::endsWithClauses);
        if (stacks) {
            widths[widths.length - 1] = 0;
        }
        // crowded columns are easier to read than rows of two lines
        gap = excess() > 0 && excess() < widths.length ? 1 : GAP;
        int first = widths.length == 0 ? 0 : widths[0];
        narrow();
        gap = excess() > 0 && excess() < widths.length ? 1 : gap;
        if (excess() > 0 && first <= MAX_ALIGNED_WIDTH) {
            // every row wraps anyway, so nothing is gained by pushing some of them out of line
            widths[0] = first;
        }
    }

    private int excess() {
        return width(0, widths.length) - room;
    }

    /** Puts the rows whose names start with the same word below that word. */
    private void nameServicesOnce() {
        List<String> prefixes = rows.stream()
                .map(row -> !row.isEmpty() && row.getFirst().kind() == Cell.Kind.NAME
                        ? ShortNames.prefix(shown(row.getFirst()))
                        : "")
                .toList();
        for (int i = prefixes.size() - 1; i >= 0; i--) {
            String prefix = prefixes.get(i);
            boolean continues = i > 0 && prefixes.get(i - 1).equals(prefix);
            if (!prefix.isEmpty()
                    && (continues
                            || (i + 1 < prefixes.size() && prefixes.get(i + 1).equals(prefix)))) {
                String rest =
                        shown(rows.get(i).getFirst()).substring(prefix.length()).strip();
                replace(rows.get(i), 0, "  " + (rest.isEmpty() ? ServiceRow.TOTAL : rest));
                if (!continues) {
                    rows.add(i, List.of(Cell.text(prefix).spanning(widths.length)));
                }
            }
        }
        measure();
    }

    /**
     * Shortens texts while the table is too wide, unless that would make two of them look the same.
     *
     * @param spared for each column, the width up to which a text stays as it is
     */
    private void shorten(UnaryOperator<String> shorter, boolean anyText, IntUnaryOperator spared) {
        for (int column = 0; column < widths.length && excess() > 0; column++) {
            Map<String, Set<String>> originals = new HashMap<>();
            for (List<Cell> row : withCellIn(column)) {
                String text = shown(row.get(column));
                originals
                        .computeIfAbsent(shorter.apply(text), _ -> new HashSet<>())
                        .add(text);
            }
            for (List<Cell> row : withCellIn(column)) {
                String text = shown(row.get(column));
                if ((anyText
                                || (row.get(column).kind() == Cell.Kind.NAME
                                        && widths[column] > TextRow.MIN_WRAPPED_WIDTH))
                        && PlainText.width(text) > spared.applyAsInt(column)
                        && originals.get(shorter.apply(text)).size() == 1) {
                    replace(row, column, shorter.apply(text));
                }
            }
            measure();
        }
    }

    /** The rows in which no cell up to this column spans several. */
    private List<List<Cell>> withCellIn(int column) {
        return rows.stream()
                .filter(row ->
                        row.size() > column && row.stream().limit(column + 1L).allMatch(cell -> cell.span() == 1))
                .toList();
    }

    private static void replace(List<Cell> row, int column, String text) {
        Cell cell = row.get(column);
        row.set(column, Cell.of(cell.kind(), Text.of(text).in(cell.text().tone())));
    }

    private void narrow() {
        for (int excess = excess(); excess > 0; excess--) {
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
        return !row.isEmpty() && row.getLast().kind() == Cell.Kind.CLAUSES;
    }

    /** The last cell goes below the others, with line breaks between its clauses. */
    private Stream<String> stacked(List<Cell> row) {
        Cell last = row.getLast();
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
            rows.add(new ArrayList<>(
                    header.cells().stream().map(cell -> cell.in(tone)).toList()));
        }
    }

    private List<Cell> withNotes(Table.Row row) {
        Stream<Cell> notes = row.cells().stream()
                .filter(Cell::isNumber)
                .map(cell -> Cell.of(Cell.Kind.NUMBER, cell.note()))
                .limit(widths.length - row.columns());
        return new ArrayList<>(Stream.concat(row.cells().stream(), notes).toList());
    }

    private void measure() {
        Arrays.fill(widths, 0);
        rows.forEach(this::measure);
    }

    private void measure(List<Cell> row) {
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
    }

    private Stream<String> lines(List<Cell> row) {
        TextRow line = new TextRow(room, gap, paint);
        int column = 0;
        for (Cell cell : row) {
            line.add(Text.of(shown(cell)).in(cell.text().tone()), width(column, cell.span()), cell.isNumber());
            column += cell.span();
        }
        return line.lines().stream();
    }

    private int width(int column, int span) {
        return Arrays.stream(widths, column, column + span).sum() + gap * Math.max(0, span - 1);
    }

    private static String shown(Cell cell) {
        return PlainText.printable(cell.text().plain());
    }
}
