package dev.postage.report.document.text;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the words in which two texts of an SQL statement differ. Upper case and the quotes around names are ignored. */
public final class StatementDiff {
    private static final Pattern WORD = Pattern.compile("\\s*(?:[^\\s,]+|,)");

    /** What the agent puts in place of the middle of a long statement. */
    private static final Pattern CUT = Pattern.compile(" \\.{3}\\p{XDigit}{1,8}\\.{3}");

    private final List<String> before;
    private final List<String> now;

    private StatementDiff(String before, String now) {
        this.before = words(before);
        this.now = words(now);
    }

    /** Words that were replaced with others. One of the two may be empty. */
    public record Edit(String removed, String added) {}

    /** The distinct edits. Those of a query's tables and conditions come first, because they decide its plan. */
    public static List<Edit> between(String before, String now) {
        return new StatementDiff(before, now).edits();
    }

    /** Whether the middle of either text is unknown. */
    public static boolean isPartial(String before, String now) {
        return CUT.matcher(before).find() || CUT.matcher(now).find();
    }

    private List<Edit> edits() {
        int columnsEnd = indexOf(now, word -> key(word).equals("from") || isCut(word));
        return DiffUtils.diff(before, now, (one, other) -> key(one).equals(key(other))).getDeltas().stream()
                .filter(delta -> !isAtCut(delta))
                .sorted(Comparator.comparing(delta -> delta.getTarget().getPosition() <= columnsEnd))
                .map(delta -> new Edit(
                        text(delta.getSource().getLines()),
                        text(delta.getTarget().getLines())))
                .distinct()
                .toList();
    }

    /**
     * Whether a difference is next to the cut. Any change in length moves the ends of the cut, so the words next to it
     * only seem to come and go.
     */
    private boolean isAtCut(AbstractDelta<String> delta) {
        return touchesCut(
                        before,
                        delta.getSource().getPosition(),
                        delta.getSource().size())
                || touchesCut(
                        now, delta.getTarget().getPosition(), delta.getTarget().size());
    }

    private static boolean touchesCut(List<String> words, int from, int length) {
        int cut = indexOf(words, StatementDiff::isCut);
        // the word on either side of the cut is usually incomplete
        return cut >= 0 && cut >= from - 2 && cut <= from + length + 1;
    }

    private static int indexOf(List<String> words, Predicate<String> wanted) {
        return words.stream().map(wanted::test).toList().indexOf(true);
    }

    private static boolean isCut(String word) {
        return CUT.matcher(word).matches();
    }

    private static String key(String word) {
        return isCut(word)
                ? ""
                : word.strip().replace("\"", "").replace("`", "").toLowerCase(Locale.ROOT);
    }

    private static List<String> words(String statement) {
        return WORD.matcher(statement).results().map(MatchResult::group).toList();
    }

    private static String text(List<String> words) {
        return String.join("", words).strip();
    }
}
