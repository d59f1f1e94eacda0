package dev.postage.report.document.format;

import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.text.MethodNames;
import dev.postage.report.document.text.PlainText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How much room a terminal gives to text.
 *
 * @param columns the width at which sentences wrap and the names in tables are shortened
 * @param rows how many entries a list or a supporting table shows, at least 1
 * @param detail what else there is room for
 */
record Screen(int columns, int rows, Detail detail) {
    static final Screen UNLIMITED = new Screen(Integer.MAX_VALUE, Integer.MAX_VALUE, Detail.ALL);

    private static final int COLUMNS = 120;
    private static final int LINES = 25;
    private static final int LINES_PER_FURTHER_FAILURE = 12;
    private static final int USUAL_ROWS = 4;
    private static final int USUAL_LIMITS = 6;
    private static final int FEWEST_LIMITS = 2;
    private static final int SHORT_NAME_WIDTH = 50;
    private static final String HANGING_INDENT = "    ";

    /** A space, unless it is between a number and its unit, or inside short parentheses. */
    private static final Pattern BREAK = Pattern.compile("(?<![0-9]) (?![^()]{0,26}\\))");

    /** From the most to the least. */
    enum Detail {
        ALL,
        /** No explanations. */
        FACTS,
        /** Only the first and the last of several supporting lists. */
        TWO_LISTS,
        /** Only the first list, short names, sentences of two lines at most, and the fewest limits. */
        TERSE
    }

    /**
     * Renders a failure with as much as fits on one screen. Explanations go first, then supporting lists, and broken limits last.
     *
     * @param failures how many scenarios or causes it is about; each further one gets half a screen
     * @param ending what follows the body, and is never cut
     */
    static String fit(long failures, Function<Screen, String> body, Function<Screen, String> ending) {
        String end = ending.apply(new Screen(COLUMNS, USUAL_ROWS, Detail.ALL));
        long room = LINES
                + LINES_PER_FURTHER_FAILURE * Math.max(0, failures - 1)
                - end.lines().count();
        String text = "";
        // a list may have an entry for each failure
        for (Screen screen : shrinking((int) Math.max(USUAL_ROWS, Math.min(failures, LINES)))) {
            text = body.apply(screen).stripTrailing();
            if (text.lines().count() <= room) {
                return text.isEmpty() ? end.stripLeading() : text + "\n" + end;
            }
        }
        // no failure may hide another
        return (failures > 1 ? text : firstLines(text, Math.max(1, room - 1))) + "\n" + end;
    }

    private static List<Screen> shrinking(int mostRows) {
        List<Screen> screens = new ArrayList<>(List.of(new Screen(COLUMNS, mostRows, Detail.ALL)));
        for (int rows = mostRows; rows > 0; rows--) {
            screens.add(new Screen(COLUMNS, rows, Detail.FACTS));
        }
        Collections.addAll(screens, new Screen(COLUMNS, 1, Detail.TWO_LISTS), new Screen(COLUMNS, 1, Detail.TERSE));
        return screens;
    }

    private static String firstLines(String text, long most) {
        return text.lines().limit(most).collect(Collectors.joining("\n")) + "\n"
                + Content.andMore((int) (text.lines().count() - most), "line") + " of this report";
    }

    /** The sections to show. The main table goes before the lists of a failure become very short. */
    List<Section> sections(List<Section> all) {
        return all.stream()
                .filter(section -> rows > 2 || section.prominence() != Prominence.LEAD)
                .toList();
    }

    /** The blocks to show. */
    List<Block> blocks(List<Block> all) {
        List<Block> lists = all.stream()
                .filter(block ->
                        block instanceof Block.Labelled list && !list.label().isEmpty())
                .toList();
        int omitted = switch (detail) {
            case ALL, FACTS -> 0;
            case TWO_LISTS -> lists.size() - 2;
            case TERSE -> lists.size() - 1;
        };
        List<Block> furtherLists = omitted > 0 ? lists.subList(1, 1 + omitted) : List.of();
        return all.stream()
                .filter(block -> !furtherLists.contains(block)
                        && (detail == Detail.ALL || !(block instanceof Block.Explanation)))
                .toList();
    }

    /** How many of so many entries to show. The last one takes no more room than saying that it is missing. */
    int shown(int entries, String noun) {
        int limits = detail == Detail.TERSE ? FEWEST_LIMITS : rows > 1 ? USUAL_LIMITS : USUAL_ROWS;
        int most = noun.equals(Content.BROKEN_LIMIT) ? Math.max(rows, limits) : rows;
        return entries - 1 <= most ? entries : most;
    }

    /** Breaks printable text into lines that fit after an indent of so many columns. */
    List<String> wrap(String text, int indent) {
        int room = columns - indent;
        if (PlainText.width(text) <= room) {
            return List.of(text);
        }
        List<String> lines = new ArrayList<>();
        for (String word : words(text, room - HANGING_INDENT.length())) {
            int last = lines.size() - 1;
            if (last >= 0 && PlainText.width(lines.get(last) + " " + word) <= room) {
                lines.set(last, lines.get(last) + " " + word);
            } else {
                lines.add((last < 0 ? "" : HANGING_INDENT) + word);
            }
        }
        if (detail == Detail.TERSE && lines.size() > 2) {
            String rest = lines.stream().skip(1).map(String::strip).collect(Collectors.joining(" "));
            return List.of(lines.get(0), PlainText.shortened(HANGING_INDENT + rest, room));
        }
        return lines;
    }

    private List<String> words(String text, int room) {
        return BREAK.splitAsStream(text)
                .flatMap(word -> PlainText.width(word) <= room ? Stream.of(word) : Stream.of(word.split(" ", -1)))
                .map(word -> MethodNames.fitted(
                        word, detail == Detail.TERSE && !word.contains("/") ? Math.min(room, SHORT_NAME_WIDTH) : room))
                .toList();
    }
}
