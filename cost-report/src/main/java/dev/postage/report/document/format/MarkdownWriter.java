package dev.postage.report.document.format;

import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.LineCharts;
import dev.postage.report.document.layout.Listings;
import dev.postage.report.document.layout.Noun;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Prominence.Display;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Prints sections and blocks as markdown. Each result ends with a line feed.
 *
 * @param abridged which long tables, lists and sections lose their end; that of the others is folded
 * @param visibleRows how many entries of a table or list come before that end
 */
record MarkdownWriter(Abridged abridged, int visibleRows) {
    enum Abridged {
        NONE,
        BROKEN_LIMITS,
        ALL;

        boolean includes(Noun noun) {
            return this == ALL || (this == BROKEN_LIMITS && noun.equals(Noun.Special.BROKEN_LIMIT));
        }
    }

    private static final int MAX_VISIBLE = 30;
    private static final int MAX_VISIBLE_IN_PROBLEM = Block.Series.FEW;

    /** A name in a monospaced font does not wrap, and a comment is about twice as wide as this many characters. */
    private static final int MAX_LEADING_NAME = 64;

    /** More entries would fill a comment by themselves, and take long to render only to be dropped. */
    private static final int MAX_FOLDED = 1_000;

    /** Lines to paste are short, and of little use unless they are complete. */
    private static final int PASTED_LINES_PER_ROW = 10;

    MarkdownWriter(Abridged abridged) {
        this(abridged, MAX_VISIBLE);
    }

    String section(Section section) {
        String title = MarkdownEscaper.text(section.fullTitle().plain());
        MarkdownWriter writer = section.prominence() == Prominence.PROBLEM || section.prominence() == Prominence.FINDING
                ? new MarkdownWriter(abridged, Math.min(visibleRows, MAX_VISIBLE_IN_PROBLEM))
                : this;
        String content = capped(visible(section.content()), MAX_VISIBLE, new Noun.Plain("part"), writer::blocks);
        return section.prominence().inMarkdown() == Display.FOLDED
                ? fold(title, content)
                : (title.isEmpty() ? "" : "#### " + title + "\n\n") + content;
    }

    /** Returns an empty string for a block that markdown does not show. */
    String block(Block block) {
        return switch (block) {
            case Block.Paragraph(Text text) -> line(text);
            case Block.Explanation(Text text) -> line(text);
            case Block.Items list ->
                capped(list.items(), list.noun(), items -> join(items, item -> "- " + line(item), ""));
            case Block.Verbatim verbatim ->
                capped(
                        verbatim.lines(),
                        visibleRows * PASTED_LINES_PER_ROW,
                        new Noun.Plain("line"),
                        lines -> "```text\n" + String.join("\n", lines) + "\n```\n");
            case Block.Series series ->
                capped(series.entries(), series.noun(), entries -> join(entries, this::blocks, "\n"));
            case Table table -> table(table);
            case Block.Labelled(String label, List<Block> content) ->
                (label.isEmpty() ? "" : line(Text.of(label)) + "\n") + blocks(content);
            case Block.Subsection subsection -> line(subsection.heading()) + "\n" + blocks(subsection.content());
            case Block.Gap _, Block.Details _, Block.Tabs _, Block.BarChart _, LineCharts _, Listings _ -> "";
        };
    }

    private String table(Table whole) {
        Table table = whole.withoutEmptyColumns().withNamesLastIfWiderThan(MAX_LEADING_NAME);
        String header = header(table);
        int columns = table.columns();
        List<Table.Row> rows =
                table.rows().stream().filter(row -> !row.isEmpty()).toList();
        int most = table.noun().equals(Noun.Special.CHANGED_METHOD)
                ? Math.min(visibleRows, Block.Series.FEW)
                : visibleRows;
        return capped(rows, most, table.noun(), some -> header + join(some, row -> row(row, columns), ""));
    }

    private String blocks(List<Block> blocks) {
        return join(visible(blocks), this::block, "\n");
    }

    private static List<Block> visible(List<Block> blocks) {
        return blocks.stream()
                .filter(block ->
                        !(block instanceof Block.Gap || block instanceof LineCharts || block instanceof Block.Details))
                .toList();
    }

    private <T> String capped(List<T> all, Noun noun, Function<List<T>, String> write) {
        return capped(all, visibleRows, noun, write);
    }

    private <T> String capped(List<T> all, int most, Noun noun, Function<List<T>, String> write) {
        if (all.size() <= most) {
            return write.apply(all);
        }
        List<T> rest = all.subList(most, all.size());
        String more = Content.andMore(rest.size(), noun.word());
        String hint = noun.equals(Noun.Special.CHANGED_METHOD) ? ", which `--verbose` and the HTML page list" : "";
        return write.apply(all.subList(0, most)) + "\n"
                + (abridged.includes(noun) || rest.size() > MAX_FOLDED
                        ? more + hint + "\n"
                        : fold(more, write.apply(rest)));
    }

    static String fold(String title, String content) {
        return "<details><summary>" + title + "</summary>\n\n" + content + "\n</details>\n";
    }

    /** Markdown has only one header row, so each heading starts with the first phrase of its group's label. */
    private static String header(Table table) {
        List<String> headings = new ArrayList<>();
        for (Cell group : table.groups().cells()) {
            String label = MarkdownEscaper.text(group.text().plain().replaceFirst(",.*", ""));
            headings.addAll(Collections.nCopies(group.span(), label));
        }
        List<String> alignments = new ArrayList<>();
        for (Cell cell : table.header().cells()) {
            alignments.addAll(Collections.nCopies(cell.span(), cell.isNumber() ? "--:" : ":--"));
        }
        pad(headings, table.columns(), "");
        pad(alignments, table.columns(), ":--");
        List<String> own = cells(table.header(), table.columns());
        for (int column = 0; column < own.size(); column++) {
            headings.set(column, (headings.get(column) + " " + own.get(column)).strip());
        }
        return tableLine(headings) + tableLine(alignments);
    }

    private static String row(Table.Row row, int columns) {
        return tableLine(cells(row, columns));
    }

    /** Markdown cannot span columns: a spanning cell goes into the outermost column that it covers. */
    private static List<String> cells(Table.Row row, int columns) {
        List<String> cells = new ArrayList<>();
        for (Cell cell : row.cells()) {
            int end = cells.size() + cell.span();
            pad(cells, cells.isEmpty() ? 0 : end - 1, "");
            cells.add(inline(cell.text())
                    + (cell.note().isEmpty() ? "" : "<br>" + inline(cell.note().in(Tone.PLAIN))));
            pad(cells, end, "");
        }
        pad(cells, columns, "");
        return cells;
    }

    private static void pad(List<String> cells, int size, String filler) {
        cells.addAll(Collections.nCopies(Math.max(0, size - cells.size()), filler));
    }

    private static String tableLine(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String line(Text text) {
        return MarkdownEscaper.lineStart(inline(text)) + "\n";
    }

    static String inline(Text text) {
        String spans = join(text.spans(), MarkdownWriter::span, "").strip();
        boolean bold = text.tone() == Tone.STRONG || text.tone() == Tone.BAD;
        return bold && !spans.isEmpty() ? "**" + spans + "**" : spans;
    }

    private static String span(Text.Span span) {
        return switch (span) {
            case Text.Plain _ -> MarkdownEscaper.text(span.text());
            case Text.Code _, Text.Link _ -> MarkdownEscaper.code(span.text());
        };
    }

    private static <T> String join(List<T> items, Function<T, String> write, String separator) {
        return items.stream().map(write).collect(Collectors.joining(separator));
    }
}
