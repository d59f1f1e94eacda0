package dev.postage.report.document.layout;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Collects blocks. Lists, tables and labelled content are left out if they are empty. Not thread-safe. */
public final class Content {

    private final List<Block> blocks = new ArrayList<>();

    public Content add(Block block) {
        blocks.add(block);
        return this;
    }

    public Content add(Content other) {
        blocks.addAll(other.blocks);
        return this;
    }

    public Content gap() {
        return add(new Block.Gap());
    }

    public Content paragraph(String text) {
        return paragraph(Text.of(text));
    }

    public Content paragraph(Text text) {
        blocks.add(new Block.Paragraph(text));
        return this;
    }

    /** Adds a table, unless it has no rows. */
    public Content table(Table table) {
        return table.rows().isEmpty() ? this : add(table);
    }

    public Content explanation(String text) {
        return add(new Block.Explanation(Text.of(text)));
    }

    /** Adds notes. */
    public Content items(List<Text> items) {
        return items(Noun.Special.NOTE, items);
    }

    /** Adds list items, continuing the last block if it is a list with the same noun. */
    public Content items(Noun noun, List<Text> items) {
        if (items.isEmpty()) {
            return this;
        }
        List<Text> all = new ArrayList<>(items);
        if (!blocks.isEmpty()
                && blocks.getLast() instanceof Block.Items earlier
                && earlier.noun().equals(noun)) {
            blocks.removeLast();
            all.addAll(0, earlier.items());
        }
        return add(new Block.Items(noun, all.stream().distinct().toList()));
    }

    public Content items(String noun, List<Text> items) {
        return items(new Noun.Plain(noun), items);
    }

    public Content items(Tone tone, List<String> lines) {
        return items(lines.stream().map(line -> Text.of(line).in(tone)).toList());
    }

    public Content labelled(String label, Content content) {
        return content.isEmpty() ? this : add(new Block.Labelled(label, content.blocks()));
    }

    public Content labelled(String label, Table table) {
        return labelled(label, new Content().table(table));
    }

    public Content labelled(String label, List<String> lines) {
        return labelled(label, new Content().items(Tone.PLAIN, lines));
    }

    /** Adds a {@link Block.Series} with an entry for each item, which is only made when it is shown. */
    public <T> Content series(String noun, List<T> items, Function<T, Content> entry) {
        List<List<Block>> entries = new AbstractList<>() {
            @Override
            public List<Block> get(int index) {
                return entry.apply(items.get(index)).blocks();
            }

            @Override
            public int size() {
                return items.size();
            }
        };
        return items.isEmpty() ? this : add(new Block.Series(new Noun.Plain(noun), entries));
    }

    /** Adds the first {@code most} rows of a table, and says how many more it has. */
    public Content firstRows(Table table, int most) {
        int more = table.rows().size() - most;
        return more <= 0
                ? table(table)
                : add(table.firstRows(most))
                        .paragraph(andMore(more, table.noun().word()));
    }

    /** The line that ends a list which was cut short. */
    public static String andMore(int omitted, String noun) {
        return String.format(Locale.ROOT, "and %,d more %s%s", omitted, noun, omitted == 1 ? "" : "s");
    }

    public Content indented(Content content) {
        return labelled("", content);
    }

    public Content subsection(String name, Content content) {
        return add(new Block.Subsection(name, "", content.blocks()));
    }

    public boolean isEmpty() {
        return blocks.isEmpty();
    }

    public List<Block> blocks() {
        return List.copyOf(blocks);
    }

    public Section toSection(String title, Tone tone, Prominence prominence) {
        return new Section(Text.of(title).in(tone), "", true, prominence, blocks());
    }

    /** A section that a terminal prints without its title. */
    public Section toUntitledSection(String title, Prominence prominence) {
        return new Section(Text.of(title), "", false, prominence, blocks());
    }
}
