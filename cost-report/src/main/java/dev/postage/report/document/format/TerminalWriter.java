package dev.postage.report.document.format;

import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.LineCharts;
import dev.postage.report.document.layout.Listings;
import dev.postage.report.document.layout.Noun;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.LineBreaks;
import dev.postage.report.document.text.PlainText;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Prints sections and blocks as lines of text. Each line ends with a line feed and has no trailing blanks. */
public final class TerminalWriter {
    private static final String INDENT = "  ";
    private static final Noun LINE = new Noun.Plain("line");
    private static final String RESET = "\u001b[0m";

    private final StringBuilder out = new StringBuilder();
    private final Set<Block> explained = new HashSet<>();
    private final boolean coloured;
    private final Screen screen;
    private boolean complete = true;
    private String hint = "";

    /** Creates a writer that uses ANSI colours or not; the text is the same either way. */
    public TerminalWriter(boolean coloured) {
        this(coloured, Screen.UNLIMITED);
    }

    TerminalWriter(boolean coloured, Screen screen) {
        this.coloured = coloured;
        this.screen = screen;
    }

    /** Has the line that ends a shortened table of changed methods say how to see the rest. */
    TerminalWriter hinting(String sentence) {
        hint = sentence;
        return this;
    }

    /** Appends the sections that have content. */
    public TerminalWriter write(List<Section> sections) {
        for (Section section : sections) {
            if (!section.content().isEmpty()) {
                if (!continuesVerdict(section)) {
                    gap();
                }
                if (section.titledInTerminal()) {
                    sentence(section.fullTitle(), "");
                }
                blocks(section.content(), "");
            }
        }
        return this;
    }

    /**
     * Whether a section continues the verdict, without a heading of its own. The only failure of a report has the
     * verdict as its heading.
     */
    private static boolean continuesVerdict(Section section) {
        return !section.titledInTerminal()
                && section.content().getFirst() instanceof Block.Series series
                && series.entries().getFirst().getFirst() instanceof Block.Labelled;
    }

    /** Appends content without a heading. */
    public TerminalWriter write(Content content) {
        blocks(content.blocks(), "");
        return this;
    }

    /** Everything written so far. */
    public String text() {
        return out.toString();
    }

    /** Whether no list or table has been cut without a hint so far. */
    boolean isComplete() {
        return complete;
    }

    private void blocks(List<Block> blocks, String indent) {
        for (Block block : screen.blocks(blocks)) {
            block(block, indent);
        }
    }

    private void block(Block block, String indent) {
        switch (block) {
            case Block.Paragraph(Text text) -> sentence(text, indent);
            case Block.Explanation(Text text) -> {
                if (explained.add(block)) {
                    sentence(text, indent);
                }
            }
            case Block.Items list -> items(list.noun(), list.items(), indent);
            case Block.Verbatim(List<String> lines) -> {
                int shown = screen.shown(lines.size(), LINE);
                lines.subList(0, shown).forEach(this::line);
                omitted(lines.size() - shown, LINE, indent);
            }
            case Block.Series series -> series(series, indent);
            case Table table -> table(table, indent);
            case Block.Labelled(String label, List<Block> content) -> {
                if (!label.isEmpty()) {
                    sentence(Text.of(label), indent);
                }
                blocks(content, indent + INDENT);
            }
            case Block.Subsection subsection -> {
                gap();
                sentence(subsection.heading(), indent);
                blocks(subsection.content(), indent + INDENT);
            }
            case Block.Gap _ -> gap();
            case Block.Details _, Block.Tabs _, Block.BarChart _, LineCharts _, Listings _ -> {
                // only an HTML page shows these
            }
        }
    }

    private void series(Block.Series series, String indent) {
        series.entries().stream().limit(screen.parts()).forEach(entry -> blocks(entry, indent));
        omitted(series.entries().size() - screen.parts(), series.noun(), indent);
    }

    private void items(Noun noun, List<Text> items, String indent) {
        int shown = screen.shown(items.size(), noun);
        items.subList(0, shown).forEach(item -> sentence(item, indent));
        omitted(items.size() - shown, noun, indent);
    }

    private void table(Table table, String indent) {
        int rows = table.rows().size();
        int shown = table.isRuled() ? screen.shownOfMain(rows) : screen.shown(rows, table.noun());
        Table visible = (table.isRuled() ? table.worstRows(shown) : table.firstRows(shown)).withoutEmptyColumns();
        boolean listsMethods = table.noun().equals(Noun.Special.CHANGED_METHOD);
        boolean shortens =
                listsMethods || table.noun().equals(Noun.Special.SOURCE_LINE) || screen.detail() != Screen.Detail.WHOLE;
        int room = LineBreaks.COLUMNS - indent.length();
        TextTable text = new TextTable(listsMethods ? visible.withNotesInRows() : visible, room, shortens, this::paint);
        text.lines().forEach(row -> line(indent + row));
        omitted(rows - shown, table.noun(), indent);
    }

    private void omitted(int entries, Noun noun, String indent) {
        if (entries > 0) {
            boolean hints = !hint.isEmpty() && noun.equals(Noun.Special.CHANGED_METHOD);
            complete &= hints;
            sentence(
                    Text.of(Content.andMore(entries, noun.word()) + (hints ? ". " + hint : ""))
                            .in(Tone.FAINT),
                    indent);
        }
    }

    private void sentence(Text text, String indent) {
        screen.wrap(PlainText.printable(text.plain()), indent.length())
                .forEach(part -> line(indent + paint(Text.of(part).in(text.tone()))));
    }

    private void gap() {
        if (!out.isEmpty() && out.indexOf("\n\n", out.length() - 2) < 0) {
            line("");
        }
    }

    private void line(String line) {
        out.append(line.stripTrailing()).append('\n');
    }

    private String paint(Text text) {
        String printable = PlainText.printable(text.plain());
        String colour = switch (text.tone()) {
            case PLAIN -> "";
            case STRONG -> "\u001b[1m";
            case FAINT -> "\u001b[2m";
            case GOOD -> "\u001b[32m";
            case IMPROVED -> "\u001b[36m";
            case WARNING -> "\u001b[33m";
            case BAD -> "\u001b[31m";
        };
        return coloured && !colour.isEmpty() && !printable.isEmpty() ? colour + printable + RESET : printable;
    }
}
