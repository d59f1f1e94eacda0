package dev.postage.report.render.markdown;

import dev.postage.report.render.text.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A table whose cells are markdown already. */
final class Rows {
    private static final int MOST = 30;

    private final List<String> lines = new ArrayList<>();
    private final String head;

    /** @param headers of the columns; one that begins with {@code >} stands at the right, as numbers do */
    Rows(String... headers) {
        head = line(Stream.of(headers).map(header -> header.replaceFirst("^>", "")))
                + line(Stream.of(headers).map(header -> header.startsWith(">") ? "--:" : ":--"));
    }

    void add(String... cells) {
        lines.add(line(Stream.of(cells)));
    }

    boolean isEmpty() {
        return lines.isEmpty();
    }

    /** The table with a line feed at its end, and how many rows more there are; empty when it has no row. */
    String text() {
        if (lines.isEmpty()) {
            return "";
        }
        String more = lines.size() <= MOST ? "" : "\nand " + PlainText.counted(lines.size() - MOST, "more row") + "\n";
        return head + lines.stream().limit(MOST).collect(Collectors.joining()) + more;
    }

    private static String line(Stream<String> cells) {
        return cells.collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
