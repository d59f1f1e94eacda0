package dev.postage.agent.probe.sql;

import static dev.postage.agent.counts.SqlComments.isNamePart;

import dev.postage.agent.counts.SqlComments;

/**
 * Splits SQL of any common dialect into tokens. It reads an array, because the methods of {@code String} and {@code Character} are
 * instrumented and slow, and may load classes.
 */
final class SqlLexer {
    /** Whitespace or a comment. */
    static final int SPACE = 0;

    /** A keyword or a name, which may be in backticks. */
    static final int WORD = 1;

    /** A string, a number or a parameter. */
    static final int VALUE = 2;

    /** Text in double quotes: a name in standard SQL, but a string in MySQL. */
    static final int QUOTED = 3;

    /** Any other character. */
    static final int SYMBOL = 4;

    /** How much of the array is read. */
    final int length;

    /** The current token is {@code sql[start]} to {@code sql[end - 1]}. */
    int start;

    int end;

    /** The start of the first token whose end depends on whether backslashes escape; -1 if there is none so far. */
    int firstAmbiguous = -1;

    /** The start of the first token in single or double quotes; -1 if there is none so far. */
    int firstQuoted = -1;

    /** Whether the text has ended inside a string or a quoted name. */
    boolean unterminated;

    private boolean stringRunsIntoWord;

    private final char[] sql;
    private final SqlComments comments;
    private final boolean backslashEscapes;

    /** @param backslashEscapes whether a backslash escapes a quote in ordinary strings, as it does in MySQL */
    SqlLexer(char[] sql, int length, boolean backslashEscapes) {
        this.sql = sql;
        this.comments = new SqlComments(sql, length);
        this.length = length;
        this.backslashEscapes = backslashEscapes;
    }

    /** A lexer at the start of the same text. */
    SqlLexer restarted() {
        return new SqlLexer(sql, length, backslashEscapes);
    }

    boolean hasNext() {
        return end < length;
    }

    /** Moves to the next token and returns its kind. */
    int next() {
        start = end;
        char first = sql[end++];
        if (first <= ' ' || skipComment(first)) {
            return SPACE;
        }
        if (first == '\'' || first == '"' || first == '`') {
            skipQuoted(first, false);
            return first == '\'' ? VALUE : first == '"' ? QUOTED : WORD;
        }
        if (isDigit(first) || (isDigit(at(end)) && (first == '$' || (first == '.' && !followsName())))) {
            skipNumber();
            return VALUE;
        }
        if (first == '?' || (first == '$' && skipDollarQuoted())) {
            return VALUE;
        }
        return isNamePart(first) ? word() : SYMBOL;
    }

    /** Whether a stray quote, as in {@code 'O'Brien'}, may have swapped strings and code. Valid after the last token. */
    boolean hasStrayQuote() {
        return stringRunsIntoWord || (unterminated && firstQuoted >= 0 && firstQuoted < start);
    }

    /** Whether the current token is this keyword, given in lower case. */
    boolean is(char[] keyword) {
        boolean matches = end - start == keyword.length;
        for (int i = 0; matches && i < keyword.length; i++) {
            matches = (sql[start + i] | ' ') == keyword[i];
        }
        return matches;
    }

    /** The character at an index, or 0 outside the text. */
    char at(int index) {
        return index >= 0 && index < length ? sql[index] : 0;
    }

    private boolean skipComment(char first) {
        if (first == '-' && at(end) == '-') {
            while (end < length && sql[end] != '\n' && sql[end] != '\r') {
                end++;
            }
            return true;
        }
        if (first == '/' && at(end) == '*') {
            skipBlockComment();
            return true;
        }
        return skipDialectComment();
    }

    private boolean skipDialectComment() {
        int commentEnd = comments.endOfComment(start);
        for (; end < commentEnd; end++) {
            // if this is code in the statement's dialect, a string that it opens may continue after it
            if (sql[end] == '\'' && firstQuoted < 0) {
                firstQuoted = start;
            }
        }
        return commentEnd > start;
    }

    private void skipBlockComment() {
        end++;
        for (int depth = 1; depth > 0 && end < length; end++) {
            if ((sql[end] == '*' && at(end + 1) == '/') || (sql[end] == '/' && at(end + 1) == '*')) {
                depth += sql[end++] == '/' ? 1 : -1;
            }
        }
    }

    /** @param escaped whether backslashes escape here in every dialect */
    private void skipQuoted(char quote, boolean escaped) {
        if (firstQuoted < 0 && quote != '`') {
            firstQuoted = start;
        }
        while (end < length) {
            char next = sql[end++];
            if (next == '\\' && quote != '`' && (at(end) == quote || at(end) == '\\')) {
                if (!escaped && at(end) == quote && firstAmbiguous < 0) {
                    firstAmbiguous = start;
                }
                end += escaped || backslashEscapes || at(end) == '\\' ? 1 : 0;
            } else if (next == quote && at(end) == quote) {
                end++;
            } else if (next == quote) {
                stringRunsIntoWord |= quote != '`' && isNamePart(at(end));
                return;
            }
        }
        unterminated = true;
    }

    /** Skips a number, including hexadecimal and binary numbers, suffixes and underscores. */
    private void skipNumber() {
        while (isNamePart(at(end))
                || at(end) == '.'
                || ((at(end) == '+' || at(end) == '-') && (at(end - 1) | ' ') == 'e' && isDigit(at(end + 1)))) {
            end++;
        }
    }

    /** Skips {@code $tag$...$tag$} if that is what starts here. */
    private boolean skipDollarQuoted() {
        int tagEnd = end;
        while (isNamePart(at(tagEnd)) && at(tagEnd) != '$') {
            tagEnd++;
        }
        if (at(tagEnd) != '$') {
            return false;
        }
        int tagLength = tagEnd + 1 - start;
        int closing = tagEnd + 1;
        while (closing < length && !repeatsStart(closing, tagLength)) {
            closing++;
        }
        closeAt(closing, tagLength);
        return true;
    }

    private boolean repeatsStart(int index, int count) {
        boolean matches = true;
        for (int i = 0; matches && i < count; i++) {
            matches = at(index + i) == sql[start + i];
        }
        return matches;
    }

    private int word() {
        while (isNamePart(at(end))) {
            end++;
        }
        if (end - start == 1 && (sql[start] | ' ') == 'u' && at(end) == '&' && at(end + 1) == '\'') {
            end++;
        }
        return at(end) == '\'' && skipPrefixedString() ? VALUE : WORD;
    }

    /** Skips the string after a prefix such as {@code E}, {@code X}, {@code U&}, {@code nq} or {@code _utf8}. */
    private boolean skipPrefixedString() {
        int prefix = end - start;
        int last = sql[end - 1] | ' ';
        if (last == 'q' && (prefix == 1 || (prefix == 2 && (sql[start] | ' ') == 'n'))) {
            skipOracleQuoted();
        } else if (prefix == 1 || last == '&' || sql[start] == '_') {
            end++;
            skipQuoted('\'', prefix == 1 && last == 'e');
        }
        return end > start + prefix;
    }

    /** Skips {@code '[...]'}, with any delimiter in place of the brackets. */
    private void skipOracleQuoted() {
        char open = at(end + 1);
        char close = open == '(' ? ')' : open == '[' ? ']' : open == '{' ? '}' : open == '<' ? '>' : open;
        int closing = end + 2;
        while (closing < length && !(sql[closing] == close && at(closing + 1) == '\'')) {
            closing++;
        }
        closeAt(closing, 2);
    }

    private void closeAt(int closing, int delimiterLength) {
        unterminated |= closing >= length;
        end = closing >= length ? length : closing + delimiterLength;
    }

    private boolean followsName() {
        return isNamePart(at(start - 1));
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
