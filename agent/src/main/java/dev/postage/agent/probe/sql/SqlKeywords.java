package dev.postage.agent.probe.sql;

/** The roles that keywords play in normalising a statement. Each role is a bit, because a keyword may have several. */
final class SqlKeywords {
    /** A literal that is written as a word. */
    static final int CONSTANT = 1;

    /** Makes the constant after it a part of the syntax, as in {@code is not null}. */
    static final int PREDICATE = 2;

    /** Comes before a list in parentheses or brackets. */
    static final int LIST = 4;

    /** Comes before rows of values. */
    static final int ROWS = 8;

    /** Starts a clause that ends those rows, or shows that parentheses hold no list. */
    static final int CLAUSE = 16;

    /** Usually comes before a value. */
    static final int BEFORE_VALUE = 32;

    /** Comes before an expression, so that a minus after it is a sign. */
    static final int BEFORE_EXPRESSION = 64;

    /** Comes before the name of a table, never before a string. */
    static final int BEFORE_TABLE = 128;

    /** Starts a statement in which {@code from} comes before a table. In {@code trim} or {@code extract} it comes before a value. */
    static final int QUERY = 256;

    /** The word {@code from}. */
    static final int FROM = 512;

    /** The word {@code as}. */
    static final int BEFORE_ALIAS = 1024;

    private static final SqlKeywords[] ALL = {
        new SqlKeywords(CONSTANT, "true", "false", "null"),
        new SqlKeywords(PREDICATE, "is", "not"),
        new SqlKeywords(LIST, "in", "array"),
        new SqlKeywords(ROWS, "values"),
        new SqlKeywords(CLAUSE, "returning", "union"),
        new SqlKeywords(CLAUSE | BEFORE_ALIAS, "as"),
        new SqlKeywords(CLAUSE | FROM, "from"),
        new SqlKeywords(CLAUSE | BEFORE_EXPRESSION | QUERY, "select"),
        new SqlKeywords(CLAUSE | BEFORE_EXPRESSION, "on", "where"),
        new SqlKeywords(QUERY, "delete"),
        new SqlKeywords(BEFORE_TABLE, "join", "into", "update", "table"),
        new SqlKeywords(BEFORE_VALUE | BEFORE_EXPRESSION, "like", "regexp", "between", "then", "else"),
        new SqlKeywords(BEFORE_EXPRESSION, "and", "or", "when", "limit", "offset", "interval")
    };

    private final int roles;
    private final char[][] words;

    private SqlKeywords(int roles, String... words) {
        this.roles = roles;
        this.words = new char[words.length][];
        for (int i = 0; i < words.length; i++) {
            this.words[i] = words[i].toCharArray();
        }
    }

    /** The roles of the lexer's current word; 0 if it has none. */
    static int rolesOf(SqlLexer lexer) {
        for (SqlKeywords keywords : ALL) {
            if (keywords.has(lexer)) {
                return keywords.roles;
            }
        }
        return 0;
    }

    /** Whether the lexer's current word is one of these. */
    private boolean has(SqlLexer lexer) {
        for (char[] word : words) {
            if (lexer.is(word)) {
                return true;
            }
        }
        return false;
    }
}
