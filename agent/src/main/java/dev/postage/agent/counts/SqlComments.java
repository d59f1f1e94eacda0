package dev.postage.agent.counts;

/**
 * Recognises the comments that only some SQL dialects have: {@code #} in MySQL, {@code //} in H2 and Snowflake, and braces in
 * Informix. Other dialects use these characters in code, but they only count as code where a comment would make no sense.
 * It reads an array, because the methods of {@code String} are instrumented and slow.
 */
public final class SqlComments {
    private static final char[] JDBC_ESCAPES = "call fn d t ts oj escape limit ".toCharArray();
    private static final char[] BEFORE_TABLE =
            "from join into table exists exec insert delete merge using ".toCharArray();
    private static final char[] BEFORE_COLUMNS = "into table ".toCharArray();
    private static final char[] BEFORE_EXPRESSION = "select where on and or by ".toCharArray();
    private static final char[] UPDATE = "update ".toCharArray();
    private static final char[] ARRAY = "array ".toCharArray();
    private static final char[] FROM = "from ".toCharArray();
    private static final char[] BEFORE_EVENT = "for on before after ".toCharArray();
    private static final char[] BEFORE_LIST = "from select set values by where on update limit ".toCharArray();
    private static final char[] CLAUSES =
            "select from where join inner left right cross on set values group order union ".toCharArray();

    private final char[] sql;
    private final int length;

    /** @param length how much of the array is read */
    public SqlComments(char[] sql, int length) {
        this.sql = sql;
        this.length = length;
    }

    /** Cuts off a normalised statement at the first comment that an earlier release left in it, whose end is lost. */
    public static String cutOff(String statement) {
        SqlComments comments = new SqlComments(statement.toCharArray(), statement.length());
        for (int i = 0; i < statement.length(); i++) {
            char c = statement.charAt(i);
            if (c == '"' || c == '`') {
                i = Math.max(i, statement.indexOf(c, i + 1));
            } else if (comments.endOfComment(i) > i) {
                return (statement.substring(0, i).trim() + " ...").trim();
            }
        }
        return statement;
    }

    /** The index after the comment that starts at an index outside quotes; the same index if none does. */
    public int endOfComment(int index) {
        char c = sql[index];
        if (c == '{') {
            int word = skipSpace(index + 1);
            boolean code = at(word) == '?' || at(word) == '\'' || isWord(JDBC_ESCAPES, word);
            return code ? index : Math.min(length, find('}', index) + 1);
        }
        boolean comment = c == '#'
                ? !isOperator(index) && !endsName(index) && !isTemporaryTable(index)
                : c == '/' && at(index + 1) == '/';
        return comment ? find('\n', index) : index;
    }

    /**
     * Whether a {@code #} is part of a PostgreSQL operator: {@code <#>}, or {@code #>}, {@code #>>} or {@code #-}
     * before a path.
     */
    private boolean isOperator(int index) {
        char second = at(index + 1);
        int operand = skipSpace(index + (at(index + 2) == '>' ? 3 : 2));
        return (second == '>' || second == '-')
                && (at(index - 1) == '<' || isOneOf("'?$", at(operand)) || isWord(ARRAY, operand));
    }

    /** Whether a {@code #} ends a name, as in Oracle's {@code serial#, sid} or T-SQL's {@code [Order #]}. */
    private boolean endsName(int index) {
        return at(index + 1) == ']' || (isNamePart(at(index - 1)) && isOneOf(",)=.", at(index + 1)));
    }

    /** Whether T-SQL's {@code #name} or {@code ##name} is where the statement needs a name that the next line does not supply. */
    private boolean isTemporaryTable(int index) {
        int name = at(index + 1) == '#' ? index + 2 : index + 1;
        int end = skipName(name);
        int before = lastBefore(at(index - 1) == '#' ? index - 1 : index);
        if (end == name || (at(end) > ' ' && !isOneOf("(),;.]", at(end)))) {
            return false;
        }
        int nextLine = skipSpace(find('\n', end));
        if (isWord(BEFORE_COLUMNS, wordStart(before)) && (at(skipSpace(end)) == '(' || at(nextLine) == '(')) {
            return true;
        }
        boolean needed = at(end) == '.' ? at(skipName(end + 1)) != '@' && needsExpression(before) : needsTable(before);
        return needed && (nextLine == length || (at(before) != '(' && startsClause(nextLine)));
    }

    private boolean startsClause(int index) {
        return isOneOf("),;", at(index)) || (isWord(CLAUSES, index) && at(skipName(index)) != '(');
    }

    private boolean needsExpression(int last) {
        return isOneOf(",(=<>", at(last)) || isWord(BEFORE_EXPRESSION, wordStart(last));
    }

    private boolean needsTable(int last) {
        int word = wordStart(last);
        if (at(last) == ',') {
            while (word > 0 && (isNamePart(at(word - 1)) || !isWord(BEFORE_LIST, word))) {
                word--;
            }
            return isWord(FROM, word);
        }
        return isWord(BEFORE_TABLE, word)
                || at(last) == '['
                || (at(last) == '.' && at(last - 1) == '.')
                || (isWord(UPDATE, word) && !isWord(BEFORE_EVENT, wordStart(lastBefore(word))));
    }

    /** @param words in lower case, each followed by a space */
    boolean isWord(char[] words, int start) {
        int index = start;
        boolean matches = true;
        for (char c : words) {
            if (c != ' ') {
                matches &= (at(index++) | ' ') == c;
            } else if (matches && !isNamePart(at(index))) {
                return true;
            } else {
                index = start;
                matches = true;
            }
        }
        return false;
    }

    /**
     * The last character before an index that is not a space or tab. An earlier line may end in a comment, so it proves
     * nothing.
     */
    private int lastBefore(int index) {
        int last = index - 1;
        while (at(last) == ' ' || at(last) == '\t') {
            last--;
        }
        return last;
    }

    private int wordStart(int last) {
        int start = last + 1;
        while (isNamePart(at(start - 1))) {
            start--;
        }
        return start;
    }

    private int skipName(int start) {
        int end = start;
        while (isNamePart(at(end))) {
            end++;
        }
        return end;
    }

    private int skipSpace(int start) {
        int end = start;
        while (end < length && sql[end] <= ' ') {
            end++;
        }
        return end;
    }

    private int find(char c, int start) {
        int index = start;
        while (index < length && sql[index] != c) {
            index++;
        }
        return index;
    }

    private char at(int index) {
        return index >= 0 && index < length ? sql[index] : 0;
    }

    private static boolean isOneOf(String symbols, char c) {
        return symbols.indexOf(c) >= 0;
    }

    /** Whether the character can be part of a name without quotes. */
    public static boolean isNamePart(char c) {
        return ((c | ' ') >= 'a' && (c | ' ') <= 'z') || (c >= '0' && c <= '9') || c == '_' || c == '$' || c > 127;
    }
}
