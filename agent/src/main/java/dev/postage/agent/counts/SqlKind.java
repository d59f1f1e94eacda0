package dev.postage.agent.counts;

import java.util.Locale;

/** What the text of a statement says that it does. This is Postage's only definition of a query. */
public enum SqlKind {
    QUERY,
    /** The statement changes rows or the schema, even if it returns rows too, or it takes a new key for an insert. */
    WRITE,
    /** The statement calls a procedure or function, or its text is unknown. */
    UNKNOWN;

    /** Stands for the queries beyond a JVM's limit on texts, as {@link #OTHER_WRITES} does for the writes. */
    public static final String OTHER_QUERIES = "(a query beyond the limit on texts)";

    public static final String OTHER_WRITES = "(a write beyond the limit on texts)";

    private static final String READING = " select with values from ";
    private static final String WRITING = " insert update delete merge upsert replace create alter drop truncate ";
    private static final String NEW_KEY = " nextval currval last_insert_id ";

    /** Classifies SQL or JPQL. Comments are skipped, but words in literals count. */
    public static SqlKind of(String statement) {
        if (statement.equals(OTHER_QUERIES) || statement.equals(OTHER_WRITES)) {
            return statement.equals(OTHER_QUERIES) ? QUERY : WRITE;
        }
        String text = statement.toLowerCase(Locale.ROOT);
        String first = "";
        String previous = "";
        for (int start = 0, end; start < text.length(); start = end) {
            // a comment without an end hides the rest
            end = text.startsWith("/*", start)
                    ? Math.min(text.length(), text.concat("*/").indexOf("*/", start) + 2)
                    : endOfToken(text, start);
            String word = text.substring(start, end);
            if (Character.isLetter(word.charAt(0))) {
                first = first.isEmpty() ? word : first;
                // only a common table expression can lead to a write; "for update" is a lock
                boolean starts = previous.isEmpty()
                        || (first.equals("with") && previous.equals("(") && !text.startsWith("(", end));
                boolean writes = starts && has(WRITING, word);
                if (writes || has(NEW_KEY, word) || text.startsWith("next value for", start)) {
                    return WRITE;
                }
                previous = word;
            } else if (!first.isEmpty() && (word.equals("(") || word.equals(")"))) {
                previous = "(";
            }
        }
        return has(READING, first) ? QUERY : UNKNOWN;
    }

    private static boolean has(String words, String word) {
        return words.contains(" " + word + " ");
    }

    /** The end of the word or other character that starts at a position of a text in lower case. */
    public static int endOfToken(String text, int start) {
        int end = start;
        while (end < text.length() && isWordPart(text.charAt(end))) {
            end++;
        }
        return Math.max(end, start + 1);
    }

    private static boolean isWordPart(char next) {
        return (next >= 'a' && next <= 'z') || (next >= '0' && next <= '9') || next == '_' || next == '$' || next > '~';
    }
}
