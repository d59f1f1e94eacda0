package dev.postage.report.render.terminal;

import dev.postage.report.render.text.PlainText;

/**
 * One cell of a grid.
 *
 * @param text printable text
 * @param right whether it stands at the right of its columns
 * @param style how it is shown in colour
 * @param span columns it covers, at least 1; a cell over several columns does not widen them
 */
public record Cell(String text, boolean right, Style style, int span) {

    /** Text at the left of its column. */
    public static Cell left(String text) {
        return new Cell(PlainText.printable(text), false, Style.PLAIN, 1);
    }

    /** Text at the right of its column. */
    public static Cell right(String text) {
        return new Cell(PlainText.printable(text), true, Style.PLAIN, 1);
    }

    /** Nothing. */
    public static Cell empty() {
        return left("");
    }

    Cell styled(Style other) {
        return new Cell(text, right, other, span);
    }

    /** The same over several columns, which it does not widen. */
    public Cell over(int columns) {
        return new Cell(text, right, style, columns);
    }
}
