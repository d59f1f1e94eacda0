package dev.postage.report.verdict.account;

import dev.postage.report.verdict.Rule;
import java.util.regex.Pattern;

/**
 * Decides which changes in the way that a project reads its data are regressions, whatever they cost in small tests.
 */
public final class QueryRules {
    public static final Rule<LoopChange> READ_FOR_EACH_ITEM = new Rule<>(
            "read for each item",
            "A change fails if it makes a loop read for each item, unless it only edits or moves such a read.",
            it -> it.failsTest() || it.addsRead());

    public static final Rule<Rewrite> LOST_CONDITION = new Rule<>(
            "lost condition",
            "A select that loses its whole `where` clause gets a notice, and fails with `--strict`.",
            it -> it.now.matches("(?is)\\s*select\\b.*")
                    && count("where", it.before) > 0
                    && count("where", it.now) == 0
                    && count("on|having", it.now) <= count("on|having", it.before));

    /**
     * A read that the tests made for each item. The numbers are those of the loops in its method.
     *
     * @param failsTest whether its statement is new for each item, and breaks the limit of a test
     * @param edited whether a method on its way from the loop has changed
     * @param onChangedLine whether a line on that way has
     * @param seen how many reads the tests made there
     * @param possible how many of its kind the class files show
     * @param moved how many such reads other methods have lost
     */
    public record LoopChange(
            boolean failsTest, boolean edited, boolean onChangedLine, Sides seen, Sides possible, long moved) {
        /** New tests can show an old read, and a new branch can only replace one, so both numbers must grow. */
        private boolean addsRead() {
            long made = (seen.before > 0 ? seen.before : possible.before) + moved;
            return edited
                    && seen.now > made
                    && Math.max(1, possible.now) > possible.before + moved
                    && (onChangedLine || (possible.before == 0 && possible.now > 0));
        }
    }

    /** A number at the base, and at the later commit. */
    public record Sides(long before, long now) {}

    /** The text of a statement at both commits. */
    public record Rewrite(String before, String now) {}

    private QueryRules() {}

    private static long count(String words, String statement) {
        return Pattern.compile("(?i)\\b(" + words + ")\\b")
                .matcher(statement)
                .results()
                .count();
    }
}
