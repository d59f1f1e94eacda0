package dev.postage.report.document.format;

import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence.Display;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.PlainText;
import java.util.List;

/** Prints sections and blocks as lines of text. Each line ends with a line feed and has no trailing blanks. */
public final class TerminalWriter {
    private static final String INDENT = "  ";
    private static final String RESET = "\u001b[0m";

    private final StringBuilder out = new StringBuilder();
    private final boolean coloured;

    /** Creates a writer that uses ANSI colours or not; the text is the same either way. */
    public TerminalWriter(boolean coloured) {
        this.coloured = coloured;
    }

    /** Appends the sections that are prominent enough for a terminal. */
    public TerminalWriter write(List<Section> sections) {
        for (Section section : sections) {
            if (section.prominence().inTerminal() == Display.OPEN
                    && !section.content().isEmpty()) {
                if (section.titledInTerminal()) {
                    heading(section.title(), "");
                }
                blocks(section.content(), "");
            }
        }
        return this;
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

    private void blocks(List<Block> blocks, String indent) {
        for (Block block : blocks) {
            if (block instanceof Block.Paragraph paragraph) {
                line(indent + paint(paragraph.text()));
            } else if (block instanceof Block.Items list) {
                list.items().forEach(item -> line(indent + paint(item)));
            } else if (block instanceof Table table) {
                new TextTable(table, this::paint).lines().forEach(row -> line(indent + row));
            } else if (block instanceof Block.Labelled labelled) {
                if (!labelled.label().isEmpty()) {
                    line(indent + paint(Text.of(labelled.label())));
                }
                blocks(labelled.content(), indent + INDENT);
            } else if (block instanceof Block.Subsection subsection) {
                heading(Text.of(subsection.name()).in(Tone.STRONG), indent);
                blocks(subsection.content(), indent + INDENT);
            } else if (block instanceof Block.Gap) {
                line("");
            }
        }
    }

    private void heading(Text title, String indent) {
        if (!out.isEmpty()) {
            line("");
        }
        line(indent + paint(title));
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
