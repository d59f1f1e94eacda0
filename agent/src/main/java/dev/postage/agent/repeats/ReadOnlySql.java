package dev.postage.agent.repeats;

import dev.postage.agent.counts.SqlKind;
import java.util.Locale;

/**
 * Recognises the queries that change nothing and have the same result until the data changes. Any function may write,
 * so only well-known ones are allowed. Words in strings and comments count too, which errs on the safe side.
 */
final class ReadOnlySql {
    /** The words that may come before an opening parenthesis. */
    private static final String KEYWORDS_AND_FUNCTIONS = " select from where join on using and or not in exists any"
            + " all some as by having union intersect except distinct case when then else between like over filter"
            + " values lateral limit offset count sum min max avg coalesce nullif ifnull isnull nvl cast lower upper"
            + " trim length char_length substring substr concat replace abs round floor ceil ceiling mod greatest least"
            + " extract date_trunc row_number rank dense_rank array_agg string_agg group_concat unnest generate_series"
            + " system_range char varchar decimal numeric ";

    /** The words that write, lock, use a sequence or read the clock without any parentheses. */
    private static final String UNSAFE_WORDS = " insert update delete merge into for lock updlock xlock holdlock"
            + " nextval currval sysdate systimestamp current_timestamp current_time localtimestamp localtime ";

    private ReadOnlySql() {}

    static boolean matches(String sql) {
        String text = sql.trim().toLowerCase(Locale.ROOT);
        text = text.startsWith("/*") ? text.substring(text.indexOf("*/") + 2).trim() : text;
        boolean safe = SqlKind.of(sql) == SqlKind.QUERY && text.contains("from");
        boolean mayBeFunction = false;
        for (int start = 0, end; safe && start < text.length(); start = end) {
            end = SqlKind.endOfToken(text, start);
            String token = text.substring(start, end);
            if (!token.isBlank()) {
                safe = !(token.equals("(") && mayBeFunction)
                        && !UNSAFE_WORDS.contains(" " + token + " ")
                        && !token.equals("@")
                        && !(token.equals(";") && end < text.length());
                // a schema may have a function with a standard name; a quote or a comment may hide the name
                mayBeFunction = !"(,=<>+-*|".contains(token)
                        && (!KEYWORDS_AND_FUNCTIONS.contains(" " + token + " ") || text.startsWith(".", start - 1));
            }
        }
        return safe;
    }
}
