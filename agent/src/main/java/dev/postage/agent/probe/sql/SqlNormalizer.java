package dev.postage.agent.probe.sql;

import dev.postage.agent.counts.SqlStructure;

/**
 * Turns a statement into the name under which it is counted: literals and parameters become {@code ?}, comments go, lists of any
 * length look alike, and whitespace becomes single spaces. The dialect is unknown, so in case of doubt text is removed.
 */
public final class SqlNormalizer {
    /** The length of the longest result. */
    static final int MOST_CHARS = 1_000;

    /** How much of a longer text's start and end is kept. The end has the tables and the conditions. */
    private static final int HEAD_CHARS = 380;

    private static final int TAIL_CHARS = 600;

    private static final String CUT = " ...";

    private final char[] sql;
    private final SqlLexer lexer;
    private final NormalizedSql out;

    /** The {@linkplain SqlKeywords roles} of the previous token. */
    private int previousRoles;

    private boolean afterOperator;

    /** Whether double quotes have been seen where no string can be. MySQL, in which they enclose strings, would reject that. */
    private boolean quotesNames;

    private SqlNormalizer(char[] sql, int length, boolean backslashEscapes) {
        this(sql, new SqlLexer(sql, length, backslashEscapes));
    }

    private SqlNormalizer(char[] sql, SqlLexer lexer) {
        this.sql = sql;
        this.lexer = lexer;
        this.out = new NormalizedSql(lexer.length);
    }

    /** Accepts any text, also one that is not valid SQL. */
    public static String normalize(String sql) {
        char[] chars = sql.toCharArray();
        SqlNormalizer standard = new SqlNormalizer(chars, chars.length, false);
        String text = standard.run();
        String certain = standard.lexer.firstAmbiguous < 0 ? text : disambiguated(chars, standard.lexer, text);
        return shortened(SqlStructure.of(certain));
    }

    /** Whether {@code \'} ends a string depends on the database. If both readings are possible, either could reveal a value. */
    private static String disambiguated(char[] sql, SqlLexer standard, String standardText) {
        SqlNormalizer escaping = new SqlNormalizer(sql, sql.length, true);
        String escapingText = escaping.run();
        if (standard.unterminated != escaping.lexer.unterminated) {
            return standard.unterminated ? escapingText : standardText;
        }
        return cutOff(sql, standard.firstAmbiguous);
    }

    private static String cutOff(char[] sql, int end) {
        String text = new SqlNormalizer(sql, end, false).run();
        return text.endsWith(CUT) ? text : text.concat(CUT);
    }

    /**
     * Shortens a long statement, and appends its hash code to distinguish statements that differ only in the omitted
     * part.
     */
    private static String shortened(String text) {
        if (text.length() <= MOST_CHARS) {
            return text;
        }
        return text.substring(0, boundary(text, HEAD_CHARS)) + " ..." + Integer.toHexString(text.hashCode()) + "... "
                + text.substring(boundary(text, text.length() - TAIL_CHARS));
    }

    /** Does not split a surrogate pair. */
    private static int boundary(String text, int index) {
        char c = text.charAt(index);
        return c >= Character.MIN_LOW_SURROGATE && c <= Character.MAX_LOW_SURROGATE ? index + 1 : index;
    }

    private String run() {
        readTokens();
        if (lexer.hasStrayQuote()) {
            return cutOff(sql, lexer.firstQuoted);
        }
        if (!quotesNames) {
            return out.finish();
        }
        // the names before the one that gave the dialect away were taken for strings
        SqlNormalizer again = new SqlNormalizer(sql, lexer.restarted());
        again.quotesNames = true;
        again.readTokens();
        return again.out.finish();
    }

    private void readTokens() {
        while (lexer.hasNext()) {
            int kind = lexer.next();
            if (kind == SqlLexer.SPACE) {
                out.space();
                continue;
            }
            if (kind == SqlLexer.SYMBOL) {
                symbol(lexer.at(lexer.start));
            } else {
                operand(kind);
            }
        }
    }

    private void symbol(char c) {
        if (c == '(' || c == '[') {
            out.open(c, follows(SqlKeywords.LIST));
        } else if (c == ')' || c == ']') {
            out.close(c);
        } else if (c == ',') {
            out.comma();
        } else if (c == ';') {
            out.endList();
            out.append(c);
        } else if (!isSign(c)) {
            out.append(c);
        }
        afterOperator = c != ')' && c != ']';
        previousRoles = 0;
    }

    /** Whether a character is the sign of a number, and so part of the value. */
    private boolean isSign(char c) {
        char next = lexer.at(lexer.end);
        return (c == '-' || c == '+')
                && ((next >= '0' && next <= '9') || next == '.')
                && (afterOperator || follows(SqlKeywords.BEFORE_EXPRESSION));
    }

    private void operand(int kind) {
        int roles = kind == SqlLexer.WORD ? SqlKeywords.rolesOf(lexer) : 0;
        if ((roles & SqlKeywords.CLAUSE) != 0) {
            out.endList();
        }
        quotesNames |= kind == SqlLexer.QUOTED && mustBeName();
        if (kind == SqlLexer.VALUE
                || (roles == SqlKeywords.CONSTANT && !follows(SqlKeywords.PREDICATE))
                || (kind == SqlLexer.QUOTED && mayBeString())) {
            out.append('?');
        } else {
            copyToken();
        }
        afterOperator = false;
        previousRoles = roles;
        beginClause();
    }

    private void beginClause() {
        if (follows(SqlKeywords.ROWS)) {
            out.beginRows();
        } else if (follows(SqlKeywords.QUERY)) {
            out.beginQuery();
        } else if (follows(SqlKeywords.FROM) && out.beginFrom()) {
            previousRoles |= SqlKeywords.BEFORE_TABLE;
        }
    }

    private boolean follows(int role) {
        return (previousRoles & role) != 0;
    }

    /** Whether text in double quotes names a table, or is part of a qualified name. */
    private boolean mustBeName() {
        return follows(SqlKeywords.BEFORE_TABLE) || out.last() == '.' || lexer.at(lexer.end) == '.';
    }

    /**
     * Whether a text in double quotes may be a string. Even among quoted names, SQLite accepts a string in double
     * quotes where a value is expected.
     */
    private boolean mayBeString() {
        if (!quotesNames) {
            return lexer.unterminated || !follows(SqlKeywords.BEFORE_ALIAS);
        }
        char before = out.last();
        boolean compared = before == '=' || before == '<' || before == '>' || follows(SqlKeywords.BEFORE_VALUE);
        return lexer.unterminated || ((compared || out.expectsListElement()) && lexer.at(lexer.end) != '.');
    }

    private void copyToken() {
        for (int i = lexer.start; i < lexer.end; i++) {
            out.append(lexer.at(i));
        }
    }
}
