package dev.postage.report.document.layout;

/**
 * A cell of a {@link Table}.
 *
 * @param span how many columns it covers, at least 1; a spanning cell does not widen its columns
 * @param note a remark below the text, such as the change against a baseline. A terminal has no room there, so it shows
 *     the notes of numbers only in columns that their row leaves free.
 */
public record Cell(Kind kind, Text text, int span, Text note) {
    public static final Cell EMPTY = text("");

    /** What a cell holds, which decides how it is aligned and styled. */
    public enum Kind {
        /** Left-aligned. */
        TEXT,
        /** Left-aligned, and shortened in a terminal if it is long. */
        NAME,
        /**
         * Left-aligned, and last in its row. If the table is too wide for a terminal, the cell is printed on separate
         * lines.
         */
        CLAUSES,
        /** Right-aligned. */
        NUMBER,
        /** Left-aligned, and a coloured badge on the HTML page. */
        VERDICT
    }

    public static Cell of(Kind kind, Text text) {
        return new Cell(kind, text, 1, Text.EMPTY);
    }

    public static Cell text(Text text) {
        return of(Kind.TEXT, text);
    }

    public static Cell text(String text) {
        return text(Text.of(text));
    }

    public static Cell code(String text) {
        return text(Text.code(text));
    }

    public static Cell number(String text) {
        return of(Kind.NUMBER, Text.of(text));
    }

    public Cell in(Tone tone) {
        return new Cell(kind, text.in(tone), span, note);
    }

    public Cell spanning(int columns) {
        return new Cell(kind, text, columns, note);
    }

    public Cell withNote(Text other) {
        return new Cell(kind, text, span, other);
    }

    public boolean isNumber() {
        return kind == Kind.NUMBER;
    }
}
