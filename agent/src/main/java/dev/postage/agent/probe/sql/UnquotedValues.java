package dev.postage.agent.probe.sql;

/**
 * Finds the passwords and settings of administrative statements, which can be written without quotes and then look like names.
 * Their syntax differs between databases, so everything from the first of them to the end of the statement is hidden.
 */
final class UnquotedValues {
    private static final char[] CONNECT = "connect".toCharArray();
    private static final char[] SET = "set".toCharArray();
    private static final char[] TO = "to".toCharArray();
    private static final char[] IDENTIFIED = "identified".toCharArray();

    private static final SqlKeywords ADMINISTRATIVE = SqlKeywords.of(
            "create",
            "alter",
            "grant",
            "set",
            "pragma",
            "administer",
            "change",
            "start",
            "open",
            "attach",
            "copy",
            "backup",
            "restore",
            "exec",
            "execute");

    /** After these, {@code password} is a column and {@code =} a comparison. */
    private static final SqlKeywords ORDINARY = SqlKeywords.of(
            "select", "insert", "update", "delete", "table", "index", "view", "function", "procedure", "trigger");

    private static final SqlKeywords AFTER_IDENTIFIED = SqlKeywords.of("by", "with", "via", "using");
    private static final SqlKeywords SECRETS =
            SqlKeywords.of("password", "passwd", "pwd", "passphrase", "secret", "credential", "credentials", "token");

    private boolean started;
    private boolean administrative;
    private boolean sets;
    private boolean afterIdentified;

    /** Takes the lexer's current token, which is no whitespace, and returns whether a value may follow. */
    boolean mayFollow(SqlLexer lexer, int kind) {
        if (kind != SqlLexer.WORD) {
            return administrative && kind == SqlLexer.SYMBOL && lexer.at(lexer.start) == '=';
        }
        boolean login = started ? afterIdentified && AFTER_IDENTIFIED.has(lexer) : lexer.is(CONNECT);
        administrative = started ? administrative && !ORDINARY.has(lexer) : ADMINISTRATIVE.has(lexer);
        started = true;
        sets |= lexer.is(SET);
        afterIdentified = lexer.is(IDENTIFIED);
        return login || (administrative && (SECRETS.hasEndOf(lexer) || (sets && lexer.is(TO))));
    }
}
