package dev.postage.report.verdict.overall;

import dev.postage.agent.counts.SqlKind;
import dev.postage.report.code.loops.Answer;
import dev.postage.report.verdict.Rule;
import java.util.regex.Pattern;

/**
 * Decides which changes in the way that a project reads its data are regressions, whatever they cost in small tests.
 */
public final class QueryRules {
    public static final Rule<LoopChange> READ_FOR_EACH_ITEM = new Rule<>(
            "read for each item",
            "A change fails if a call is known to read, to be made for each item, and to be new. If one of the three"
                    + " is unknown, it gets a notice. So does a read that the loop may skip, unless a"
                    + " test saw it repeat.",
            it -> it.answer().equals(Answer.YES));

    public static final Rule<Rewrite> LOST_CONDITION = new Rule<>(
            "lost condition",
            "A select that loses its whole `where` clause gets a notice, and fails with `--strict`.",
            it -> SqlKind.of(it.now) == SqlKind.QUERY
                    && count("where", it.before) > 0
                    && count("where", it.now) == 0
                    && count("on|having", it.now) <= count("on|having", it.before));

    private static final Answer MAY_NOT_REPEAT =
            Answer.unknown("whether it repeats, because the loop may skip it and no test ran it twice in one call");

    /**
     * A read that a loop may make.
     *
     * @param repeatedRead whether the call reads, and is made for each item
     * @param guessed whether the loop may skip the read, and no test saw it repeat
     */
    public record LoopChange(Answer repeatedRead, Answer isNew, boolean guessed) {
        /** The answer to all three questions. */
        public Answer answer() {
            Answer answer = repeatedRead.and(isNew);
            // as a second doubt, this would hide the loop
            return guessed && answer.equals(Answer.YES) ? MAY_NOT_REPEAT : answer;
        }
    }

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
