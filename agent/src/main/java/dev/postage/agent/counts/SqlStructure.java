package dev.postage.agent.counts;

/**
 * Keeps only the part of a normalised statement that is known to hold no values. In queries and changes of rows, a bare
 * word is a name or a keyword. In other statements it can be a password, so only their first words are kept. It reads
 * an array, because the methods of {@code String} are instrumented and slow.
 */
public final class SqlStructure {
    private static final char[] KEPT_WHOLE =
            "select insert update delete merge upsert replace with values from truncate ".toCharArray();

    /** A keyword or the name of an object follows these. */
    private static final char[] BEFORE_NAME = ("call exec execute begin start set show create alter drop"
                    + " table index view sequence unique temporary if not exists next value for ")
            .toCharArray();

    /** T-SQL needs no semicolon before a further statement. */
    private static final char[] STARTS_STATEMENT = "exec execute create alter grant ".toCharArray();

    private final char[] sql;
    private final SqlComments words;
    private final StringBuilder kept = new StringBuilder();
    private int position;

    private SqlStructure(char[] sql) {
        this.sql = sql;
        this.words = new SqlComments(sql, sql.length);
    }

    /** The text with three dots in place of what is left out. Applying it again changes nothing. */
    public static String of(String normalised) {
        SqlStructure structure = new SqlStructure(normalised.toCharArray());
        while (structure.position < structure.sql.length) {
            structure.statement();
        }
        return structure.kept.toString();
    }

    private void statement() {
        int start = position;
        // as in JDBC's {? = call f(?)}
        position = skip("; {?=", position);
        if (at(position) == '(' || words.isWord(KEPT_WHOLE, position)) {
            while (!endsStatement(position) && !startsStatement(position)) {
                position++;
            }
            kept.append(sql, start, position - start);
            return;
        }
        int head = endOfHead(position);
        int arguments = at(skip(" ", head)) == '(' ? skip(" (?,)}", head) : skip("}", head);
        while (!endsStatement(position)) {
            position++;
        }
        if (position == arguments) {
            kept.append(sql, start, position - start);
        } else {
            kept.append(sql, start, head - start).append(" ...");
        }
    }

    /** The end of the command and of the name that it applies to. */
    private int endOfHead(int start) {
        int word = start;
        int end = skipName(word);
        while (words.isWord(BEFORE_NAME, word) && at(end) == ' ' && isInName(at(end + 1)) && at(end + 1) != '.') {
            word = end + 1;
            end = skipName(word);
        }
        return end;
    }

    private boolean startsStatement(int index) {
        return (at(index - 1) == ' ' || at(index - 1) == ')') && words.isWord(STARTS_STATEMENT, index);
    }

    private boolean endsStatement(int index) {
        return index == sql.length || sql[index] == ';';
    }

    private int skipName(int start) {
        int end = start;
        while (isInName(at(end))) {
            end++;
        }
        return end;
    }

    private static boolean isInName(char c) {
        return SqlComments.isNamePart(c) || ".@#[]\"`".indexOf(c) >= 0;
    }

    private int skip(String symbols, int start) {
        int end = start;
        while (symbols.indexOf(at(end)) >= 0) {
            end++;
        }
        return end;
    }

    private char at(int index) {
        return index >= 0 && index < sql.length ? sql[index] : 0;
    }
}
