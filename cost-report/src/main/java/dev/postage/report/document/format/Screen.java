package dev.postage.report.document.format;

import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.text.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * How much room a terminal gives to text.
 *
 * @param columns the width at which sentences wrap and the names in tables are shortened
 * @param rows how many entries a list or a supporting table shows, at least 1
 */
record Screen(int columns, int rows) {
    static final Screen UNLIMITED = new Screen(Integer.MAX_VALUE, Integer.MAX_VALUE);

    private static final int COLUMNS = 120;
    private static final int LINES = 25;
    private static final int LINES_PER_FURTHER_FAILURE = 12;
    private static final int USUAL_ROWS = 4;
    private static final String HANGING_INDENT = "    ";

    /** A space, unless it is between a number and its unit, or inside short parentheses. */
    private static final Pattern BREAK = Pattern.compile("(?<![0-9]) (?![^()]{0,16}\\))");

    /**
     * Renders a failure with the longest lists that fit on one screen.
     *
     * @param failures how many scenarios or causes it is about; each further one gets half a screen
     */
    static String fit(long failures, Function<Screen, String> render) {
        long lines = LINES + LINES_PER_FURTHER_FAILURE * Math.max(0, failures - 1);
        // a list may have an entry for each failure
        for (int rows = (int) Math.max(USUAL_ROWS, Math.min(failures, LINES)); ; rows--) {
            String text = render.apply(new Screen(COLUMNS, rows));
            if (rows == 1 || text.lines().count() <= lines) {
                return text;
            }
        }
    }

    /** The sections to show. The main table goes before the lists of a failure become very short. */
    List<Section> sections(List<Section> all) {
        return all.stream()
                .filter(section -> rows > 2 || section.prominence() != Prominence.LEAD)
                .toList();
    }

    /** The blocks to show. As a last resort, only the first and the last of several labelled lists remain. */
    List<Block> blocks(List<Block> all) {
        List<Block> lists = all.stream()
                .filter(block ->
                        block instanceof Block.Labelled list && !list.label().isEmpty())
                .toList();
        return rows > 1 || lists.size() <= 2
                ? all
                : all.stream()
                        .filter(block -> !lists.subList(1, lists.size() - 1).contains(block))
                        .toList();
    }

    /** How many of so many entries to show. The last one takes no more room than saying that it is missing. */
    int shown(int entries) {
        return entries - 1 <= rows ? entries : rows;
    }

    /** Breaks printable text into lines that fit after an indent of so many columns. A longer word, such as a path, stays whole. */
    List<String> wrap(String text, int indent) {
        int room = columns - indent;
        if (PlainText.width(text) <= room) {
            return List.of(text);
        }
        List<String> lines = new ArrayList<>();
        for (String word : BREAK.split(text, -1)) {
            int last = lines.size() - 1;
            if (last >= 0 && PlainText.width(lines.get(last) + " " + word) <= room) {
                lines.set(last, lines.get(last) + " " + word);
            } else {
                lines.add((last < 0 ? "" : HANGING_INDENT) + word);
            }
        }
        return lines;
    }
}
