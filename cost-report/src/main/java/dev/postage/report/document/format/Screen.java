package dev.postage.report.document.format;

import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.text.MethodNames;
import dev.postage.report.document.text.PlainText;
import java.util.ArrayList;
import java.util.EnumSet;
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

    static final int COLUMNS = 120;
    private static final int LINES = 25;
    private static final int LINES_PER_FURTHER_FAILURE = 12;
    private static final int LINES_OF_ENDING = 11;
    private static final int USUAL_ROWS = 4;
    private static final int USUAL_LIMITS = 6;
    private static final int FEWEST_LIMITS = 2;
    private static final int SHORT_NAME_WIDTH = 50;
    private static final String HANGING_INDENT = "    ";

    /** A space, unless it is between a number and its unit, or inside short parentheses. */
    private static final Pattern BREAK = Pattern.compile("(?<![0-9]) (?![^()]{0,26}\\))");

    /** Each also omits what the one before it does. */
    enum Detail {
        ALL,
        /** No explanations. */
        FACTS,
        /** Only the first and the last of several supporting lists. */
        TWO_LISTS,
        ONE_LIST,
        NO_LISTS,
        /** Only the worst limits. */
        FEW_LIMITS,
        /** Short names, and sentences of two lines at most. */
        TERSE
    }

    /**
     * Renders a failure with as much as fits on one screen. Explanations go first, then supporting lists, and broken limits last.
     *
     * @param failures how many scenarios or causes it is about; each further one gets half a screen
     * @param ending what follows the body, and is never cut; a long one adds to the screen
     */
    static String fit(long failures, Function<Screen, String> body, Function<Screen, String> ending) {
        String end = ending.apply(new Screen(COLUMNS, USUAL_ROWS, Detail.ALL));
        long room = LINES
                + LINES_PER_FURTHER_FAILURE * Math.max(0, failures - 1)
                - Math.min(end.lines().count(), LINES_OF_ENDING);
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
        EnumSet.range(Detail.TWO_LISTS, Detail.TERSE).forEach(detail -> screens.add(new Screen(COLUMNS, 1, detail)));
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
        List<Block> lists = all.stream().filter(Screen::isSupportingList).toList();
        List<Block> omitted = switch (detail) {
            case ALL, FACTS -> List.of();
            case TWO_LISTS -> lists.size() > 2 ? lists.subList(1, lists.size() - 1) : List.of();
            case ONE_LIST -> lists.stream().skip(1).toList();
            case NO_LISTS, FEW_LIMITS, TERSE -> lists;
        };
        return all.stream()
                .filter(block ->
                        !omitted.contains(block) && (detail == Detail.ALL || !(block instanceof Block.Explanation)))
                .toList();
    }

    /** Broken limits, and the notes on why a result has no verdict, are the failure itself. */
    private static boolean isSupportingList(Block block) {
        return block instanceof Block.Labelled list
                && !list.label().isEmpty()
                && list.content().stream()
                        .noneMatch(part ->
                                (part instanceof Table table && table.noun().equals(Content.BROKEN_LIMIT))
                                        || (part instanceof Block.Items items
                                                && items.noun().equals(Content.NOTE)));
    }

    /** How many of so many entries to show. The last one takes no more room than saying that it is missing. */
    int shown(int entries, String noun) {
        int limits = detail.compareTo(Detail.FEW_LIMITS) >= 0 ? FEWEST_LIMITS : rows > 1 ? USUAL_LIMITS : USUAL_ROWS;
        int most = noun.equals(Content.BROKEN_LIMIT) ? Math.max(rows, limits) : rows;
        return entries - 1 <= most || Content.isCutToSize(noun) ? entries : most;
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
