package dev.postage.report.document.format;

import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;

/** Prints a table in a frame that scrolls, also by keyboard, if the table is wider than the window. */
final class HtmlTable {
    private HtmlTable() {}

    /**
     * @param name names the table for screen readers
     * @param captioned whether the name is also shown as a caption
     */
    static Html of(Table whole, String name, boolean captioned) {
        Table table = whole.withNamesFirst().withoutEmptyColumns();
        Html caption = captioned ? Html.text(name).in("span").inBlock("caption") : Html.EMPTY;
        Html head = header(table.groups(), "colgroup").then(header(table.header(), "col"));
        int columns = table.columns();
        Html body = Html.each(table.rows(), row -> row(row, columns));
        return caption.then(head.inBlock("thead"))
                .then(body.inBlock("tbody"))
                .in("table")
                .inBlock("div class=\"scroll\" role=\"region\" tabindex=\"0\"" + Html.attribute("aria-label", name));
    }

    private static Html header(Table.Row row, String scope) {
        Html cells =
                Html.each(row.cells(), cell -> cell(cell, cell.text().isEmpty() ? "td" : "th scope=\"" + scope + "\""));
        return row.isEmpty() ? Html.EMPTY : cells.inBlock("tr class=\"" + scope + "\"");
    }

    private static Html row(Table.Row row, int columns) {
        if (row.isEmpty()) {
            return Html.EMPTY;
        }
        Cell first = row.cells().getFirst();
        int free = columns - row.columns();
        return cell(first, "th scope=\"row\"")
                .then(Html.each(row.cells().subList(1, row.cells().size()), cell -> cell(cell, "td")))
                .then(free == 0 ? Html.EMPTY : cell(Cell.EMPTY.spanning(free), "td"))
                .inBlock("tr");
    }

    static Html cell(Cell cell, String tag) {
        Html content = Html.text(cell.text());
        if (cell.kind() == Cell.Kind.VERDICT || cell.text().tone() != Tone.PLAIN) {
            content = content.in(span(cell.kind() == Cell.Kind.VERDICT ? "verdict" : "", cell.text()));
        }
        if (!cell.note().isEmpty()) {
            // a note may wrap, but not between a number and its per cent sign
            Html note = Html.text(cell.note().plain().replace(" %", "\u00a0%"));
            content = content.then(note.in(span("note", cell.note())));
        }
        return content.in(tag
                + (cell.isNumber() ? " class=\"number\"" : "")
                + (cell.span() > 1 ? " colspan=\"" + cell.span() + "\"" : ""));
    }

    private static String span(String role, Text text) {
        return "span" + Html.attribute("class", (role + " " + Html.cssClass(text.tone())).strip());
    }
}
