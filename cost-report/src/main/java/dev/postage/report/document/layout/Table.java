package dev.postage.report.document.layout;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A table that is filled row by row. A row may have fewer cells than the table has columns. Not thread-safe. */
public final class Table implements Block {
    private final boolean ruled;
    private final Row groups = new Row();
    private final Row header = new Row();
    private final List<Row> rows = new ArrayList<>();

    private Noun noun = new Noun.Plain("row");

    private Table(boolean ruled) {
        this.ruled = ruled;
    }

    /** A main table, whose header a terminal prints in bold with a rule below it. */
    public static Table ruled() {
        return new Table(true);
    }

    /** A supporting table, whose header a terminal prints dimmed. */
    public static Table light() {
        return new Table(false);
    }

    /** Sets what one row is. */
    public Table listing(Noun what) {
        noun = what;
        return this;
    }

    public Table listing(String what) {
        return listing(new Noun.Plain(what));
    }

    /** What one row is, to say what a shortened table omits. */
    public Noun noun() {
        return noun;
    }

    public boolean isRuled() {
        return ruled;
    }

    /** The optional row above the header, whose cells each label several columns. */
    public Row groups() {
        return groups;
    }

    /** The optional column headings. */
    public Row header() {
        return header;
    }

    /** Appends a row and returns it to be filled. A row that stays empty is a rule between the rows around it. */
    public Row row() {
        Row row = new Row();
        rows.add(row);
        return row;
    }

    public List<Row> rows() {
        return Collections.unmodifiableList(rows);
    }

    /** The width of the widest row, in columns. It visits every row, so do not call it once per row. */
    public int columns() {
        return Stream.concat(Stream.of(groups, header), rows.stream())
                .mapToInt(Row::columns)
                .max()
                .orElseThrow();
    }

    /** A copy with at most this many rows. */
    public Table firstRows(int most) {
        return copy(rows.subList(0, Math.min(most, rows.size())), Row::cells);
    }

    /** A copy with at most this many rows in their order, which prefers those with a failure or a warning. */
    public Table worstRows(int most) {
        Set<Row> kept = rows.stream()
                .sorted(Comparator.comparing((Row row) -> !row.has(Tone.BAD))
                        .thenComparing(row -> !row.has(Tone.WARNING)))
                .limit(most)
                .collect(Collectors.toSet());
        return copy(rows.stream().filter(kept::contains).toList(), Row::cells);
    }

    /** A copy that starts with the names. If this table starts with numbers, which suits a terminal, they are in its last column. */
    public Table withNamesFirst() {
        if (header.isEmpty() || !header.cells.getFirst().isNumber()) {
            return this;
        }
        return rotated(1);
    }

    /** A copy that ends with the names if one is so wide that it would push the numbers out of sight. */
    public Table withNamesLastIfWiderThan(int characters) {
        int columns = header.columns();
        boolean regular = columns > 0
                && groups.isEmpty()
                && rows.stream().allMatch(row -> row.cells.size() == columns && row.columns() == columns);
        Predicate<Row> wide = row -> row.cells.getFirst().text().plain().length() > characters;
        return regular && rows.stream().anyMatch(wide) ? rotated(-1) : this;
    }

    private Table rotated(int columns) {
        return copy(rows, row -> {
            List<Cell> cells = new ArrayList<>(row.cells);
            Collections.rotate(cells, columns);
            return cells;
        });
    }

    /** A copy without the columns that are empty in every row. A hyphen in place of a number counts as empty. */
    public Table withoutEmptyColumns() {
        BitSet used = new BitSet();
        rows.forEach(row -> row.markUsed(used));
        return copy(rows, row -> row.inColumns(used));
    }

    /** A copy for a terminal, where the note of a name ends its row, or fills the row if that is otherwise empty. */
    public Table withNotesInRows() {
        return copy(rows, row -> {
            List<Cell> cells = new ArrayList<>(row.cells);
            if (!cells.isEmpty() && !cells.getFirst().note().isEmpty()) {
                Cell note = Cell.text(cells.getFirst().note());
                if (cells.stream().skip(1).allMatch(cell -> cell.text().isEmpty())) {
                    return List.of(cells.getFirst(), note.spanning(Math.max(1, columns() - 1)));
                }
                cells.add(note);
            }
            return cells;
        });
    }

    private Table copy(List<Row> kept, Function<Row, List<Cell>> cells) {
        Table copy = new Table(ruled);
        copy.noun = noun;
        copy.groups.cells.addAll(cells.apply(groups));
        copy.header.cells.addAll(cells.apply(header));
        kept.forEach(row -> copy.row().cells.addAll(cells.apply(row)));
        return copy;
    }

    /** A row of cells. Each method that appends cells returns the row. */
    public static final class Row {
        private final List<Cell> cells = new ArrayList<>();

        private Row() {}

        public Row add(Cell cell) {
            cells.add(cell);
            return this;
        }

        /** Appends a cell for each item. */
        public <T> Row each(List<T> items, Function<T, Cell> cell) {
            items.stream().map(cell).forEach(cells::add);
            return this;
        }

        public Row text(String... texts) {
            return each(List.of(texts), Cell::text);
        }

        public Row numbers(String... numbers) {
            return each(List.of(numbers), Cell::number);
        }

        /** Appends a right-aligned cell for each item. */
        public <T> Row numbers(List<T> items, Function<T, String> number) {
            return each(items, number.andThen(Cell::number));
        }

        public List<Cell> cells() {
            return Collections.unmodifiableList(cells);
        }

        public int columns() {
            return cells.stream().mapToInt(Cell::span).sum();
        }

        public boolean isEmpty() {
            return cells.isEmpty();
        }

        private boolean has(Tone tone) {
            return cells.stream().anyMatch(cell -> cell.text().tone() == tone);
        }

        private void markUsed(BitSet used) {
            int column = 0;
            for (Cell cell : cells) {
                String text = cell.text().plain();
                if (!text.isEmpty() && !(cell.isNumber() && text.equals("-"))) {
                    used.set(column);
                }
                column += cell.span();
            }
        }

        private List<Cell> inColumns(BitSet chosen) {
            List<Cell> kept = new ArrayList<>();
            int column = 0;
            for (Cell cell : cells) {
                int span = chosen.get(column, column + cell.span()).cardinality();
                if (span > 0) {
                    kept.add(cell.spanning(span));
                }
                column += cell.span();
            }
            return kept;
        }
    }
}
