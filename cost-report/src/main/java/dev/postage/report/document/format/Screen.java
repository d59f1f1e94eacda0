package dev.postage.report.document.format;

import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Noun;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.text.LineBreaks;
import dev.postage.report.document.text.ShortNames;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How much room a terminal gives to text.
 *
 * <p>A report is cut to one screen however many rows, causes or notes it has: explanations go first, and then the ends
 * of long lists. Its last line still counts every row.
 *
 * @param rows how many entries a list or a supporting table shows, at least 1
 * @param parts how many scenarios or causes a section shows, at least 1
 * @param detail what else there is room for
 */
record Screen(int rows, int parts, Detail detail) {
    static final Screen UNLIMITED = new Screen(Integer.MAX_VALUE, Integer.MAX_VALUE, Detail.WHOLE);

    /** The height of a large terminal, which only a report with all details exceeds. */
    static final int MOST_LINES = 50;

    /** The height that a passing report is cut to. */
    static final int USUAL_LINES = 35;

    /** Omits nothing from a report that fits, and saves rendering all of one that doesn't. */
    static final Screen LARGEST = new Screen(MOST_LINES, MOST_LINES, Detail.WHOLE);

    private static final int LINES_OF_PLAIN_PASS = 6;
    private static final int LINES_OF_HARMLESS_CHANGE = 10;
    private static final int LINES_OF_FAILURE = 25;
    private static final int LINES_PER_FURTHER_FAILURE = 12;
    private static final int LINES_OF_ENDING = 11;
    private static final int USUAL_ROWS = 4;
    private static final int USUAL_LIMITS = 6;
    private static final int FEWEST_LIMITS = 2;
    private static final int FEWEST_METHODS = 2;
    private static final int SHORT_NAME_WIDTH = 50;
    private static final Screen ENDING = new Screen(USUAL_ROWS, 3, Detail.WHOLE);

    /** Each also omits what the one before it does. */
    enum Detail {
        /** What is too wide continues on the next line. */
        WHOLE,
        /** Long names lose their package. */
        ALL,
        /** No explanations. */
        FACTS,
        /** Only the first and the last of several supporting lists. */
        TWO_LISTS,
        ONE_LIST,
        NO_LISTS,
        /** Only the worst limits. */
        FEW_LIMITS,
        /** Short names, also in sentences. */
        TERSE
    }

    /**
     * Renders a failure with as much as fits on one screen. Explanations go first, then supporting lists, then broken limits, and only
     * then all but the worst few causes.
     *
     * @param failures how many scenarios or causes it is about; each further one gets half a screen, up to {@link #MOST_LINES}
     * @param opening the lines that the verdict of a comparison adds to a small screen
     * @param ending what follows the body, with only the first few entries of its lists; a long one adds to a small screen
     */
    static String fit(long failures, int opening, Function<Screen, String> body, Function<Screen, String> ending) {
        long lines = Math.min(
                MOST_LINES, opening + LINES_OF_FAILURE + LINES_PER_FURTHER_FAILURE * Math.max(0, failures - 1));
        // a list may have an entry for each failure
        List<Screen> screens = lessDetail((int) Math.max(USUAL_ROWS, Math.min(failures, LINES_OF_FAILURE)));
        return fit(lines, screens, body, ending);
    }

    /** Renders the answer to a harmless change in a few lines, and fewest without a caveat; empty if it needs more. */
    static Optional<String> fitHarmless(boolean plain, Function<Screen, Optional<String>> report) {
        return IntStream.iterate(USUAL_ROWS, rows -> rows >= (plain ? 1 : FEWEST_METHODS), rows -> rows - 1)
                .mapToObj(rows -> report.apply(new Screen(rows, MOST_LINES, Detail.ALL)))
                .flatMap(Optional::stream)
                .flatMap(text -> Stream.of(text, text.replace("\n\n", "\n")))
                .filter(text -> text.lines().count() <= (plain ? LINES_OF_PLAIN_PASS : LINES_OF_HARMLESS_CHANGE))
                .findFirst();
    }

    /** Shortens a passing report that is too long, starting with the ends of its tables. */
    static String fitPassing(Function<Screen, String> body, Function<Screen, String> ending) {
        return fit(
                USUAL_LINES,
                few().map(parts -> new Screen(USUAL_ROWS * parts, parts, Detail.ALL))
                        .toList(),
                body,
                ending);
    }

    private static String fit(
            long lines, List<Screen> preferred, Function<Screen, String> body, Function<Screen, String> ending) {
        String end = ending.apply(ENDING);
        long used = end.lines().count();
        long room = Math.min(lines - Math.min(used, LINES_OF_ENDING), Math.max(LINES_OF_ENDING, MOST_LINES - used));
        String text = "";
        for (Screen screen : Stream.concat(preferred.stream(), fewerParts()).toList()) {
            text = body.apply(screen).stripTrailing();
            if (text.lines().count() <= room) {
                return text.isEmpty() ? end.stripLeading() : text + "\n" + end;
            }
        }
        String dense = text.replace("\n\n", "\n");
        return (dense.lines().count() <= room ? dense : firstLines(dense, room - 1)) + "\n" + end;
    }

    private static List<Screen> lessDetail(int mostRows) {
        List<Screen> screens = new ArrayList<>(List.of(new Screen(mostRows, MOST_LINES, Detail.ALL)));
        for (int rows = mostRows; rows > 0; rows--) {
            screens.add(new Screen(rows, MOST_LINES, Detail.FACTS));
        }
        EnumSet.range(Detail.TWO_LISTS, Detail.TERSE).forEach(detail -> screens.add(new Screen(1, MOST_LINES, detail)));
        return screens;
    }

    private static Stream<Screen> fewerParts() {
        return Stream.concat(
                few().flatMap(parts ->
                        Stream.of(new Screen(USUAL_ROWS, parts, Detail.FACTS), new Screen(1, parts, Detail.TWO_LISTS))),
                Stream.of(new Screen(1, 1, Detail.TERSE)));
    }

    private static Stream<Integer> few() {
        return Stream.iterate(Block.Series.FEW, parts -> parts > 0, parts -> parts - 1);
    }

    private static String firstLines(String text, long most) {
        return text.lines().limit(most).collect(Collectors.joining("\n")) + "\n"
                + Content.andMore((int) (text.lines().count() - most), "line") + " of this report";
    }

    /** The sections to show. The main table goes before the lists of a failure become very short. */
    List<Section> sections(List<Section> all) {
        return all.stream()
                .flatMap(section -> rows > 2
                                || section.prominence() != Prominence.LEAD
                                || section.content().stream().anyMatch(Screen::listsLines)
                        ? Stream.of(section)
                        : changedMethods(section))
                .toList();
    }

    /** Every comparison shows what the methods that matter most cost, however little room there is. */
    private static Stream<Section> changedMethods(Section section) {
        return section.content().stream()
                .filter(block -> block instanceof Table table && table.noun().equals(Noun.Special.CHANGED_METHOD))
                .map(table -> new Content()
                        .add(table)
                        .toUntitledSection(section.title().plain(), Prominence.LEAD));
    }

    /** The blocks to show. */
    List<Block> blocks(List<Block> all) {
        List<Block> lists = all.stream().filter(Screen::isSupportingList).toList();
        List<Block> omitted = switch (detail) {
            case WHOLE, ALL, FACTS -> List.of();
            case TWO_LISTS -> lists.size() > 2 ? lists.subList(1, lists.size() - 1) : List.of();
            case ONE_LIST -> lists.stream().skip(1).toList();
            case NO_LISTS, FEW_LIMITS, TERSE -> lists;
        };
        Set<Block> left = Set.copyOf(omitted);
        return all.stream()
                .filter(block -> !left.contains(block)
                        && (detail.compareTo(Detail.FACTS) < 0 || !(block instanceof Block.Explanation)))
                .toList();
    }

    /**
     * Whether a block is a list that only supports the verdict. Broken limits, and the notes on why a result has no
     * verdict, are the failure itself.
     */
    private static boolean isSupportingList(Block block) {
        return block instanceof Block.Labelled list
                && !list.label().isEmpty()
                && list.content().stream().noneMatch(Screen::isEssential);
    }

    private static boolean isEssential(Block block) {
        return (block instanceof Table table && table.noun() instanceof Noun.Special)
                || (block instanceof Block.Items items && items.noun().equals(Noun.Special.NOTE));
    }

    /**
     * Whether a block lists source lines. The expensive lines are what the user asked for, so everything else makes
     * room for them.
     */
    static boolean listsLines(Block block) {
        return block instanceof Block.Labelled list
                && list.content().stream()
                        .anyMatch(part ->
                                part instanceof Table table && table.noun().equals(Noun.Special.SOURCE_LINE));
    }

    /** How many of the entries to show. The last one takes no more room than saying that it is missing. */
    int shown(int entries, Noun noun) {
        int most = rows;
        if (noun.equals(Noun.Special.BROKEN_LIMIT)) {
            int usual = rows > 1 ? USUAL_LIMITS : USUAL_ROWS;
            most = Math.max(rows, detail.compareTo(Detail.FEW_LIMITS) >= 0 ? FEWEST_LIMITS : usual);
        } else if (noun.equals(Noun.Special.CHANGED_METHOD) && !equals(UNLIMITED)) {
            most = Math.max(detail == Detail.ALL ? 1 : FEWEST_METHODS, Math.min(rows, USUAL_ROWS));
        }
        return entries - 1 <= most || noun.equals(Noun.Special.SOURCE_LINE) ? entries : most;
    }

    /** How many rows of a main table to show. It stays whole until whole scenarios or causes are left out. */
    int shownOfMain(int entries) {
        return entries - 1 <= (long) parts * USUAL_ROWS ? entries : parts * USUAL_ROWS;
    }

    /** Breaks printable text into lines that fit after an indent of this many columns. */
    List<String> wrap(String text, int indent) {
        int room = LineBreaks.COLUMNS - indent;
        int longest = detail == Detail.TERSE ? SHORT_NAME_WIDTH : room - LineBreaks.HANGING_INDENT.length();
        return LineBreaks.wrap(text, room, word -> detail == Detail.WHOLE ? word : ShortNames.fitted(word, longest));
    }
}
