package dev.postage.agent.probe.sql;

import static dev.postage.agent.RandomInput.forAll;
import static dev.postage.agent.probe.sql.SqlNormalizer.MOST_CHARS;
import static dev.postage.agent.probe.sql.SqlNormalizer.normalize;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.RandomInput;
import dev.postage.agent.counts.SqlStructure;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SqlNormalizerTest {
    private static final String SECRET = "SECRET";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'ann'",
                "''",
                "'it''s'",
                "'-- no /* comment'",
                "'C:\\'",
                "'C:\\\\'",
                "'it\\'s'",
                "E'it\\'s \\' \\\\'",
                "N'ann'",
                "x'1F'",
                "B'01'",
                "U&'\\0061'",
                "_utf8mb4'ann'",
                "q'[it's]'",
                "nq'!it's!'",
                "$$it's$$",
                "$tag$ $$ $tag$",
                "\"ann\"",
                "7",
                "-7",
                "+7",
                "1.5",
                ".5",
                "-.5",
                "1e-5",
                "1.5E+10",
                "0x1F",
                "0b01",
                "1_000",
                "TRUE",
                "false",
                "null",
                "?",
                "$12"
            })
    void replacesALiteralOrParameter(String literal) {
        assertThat(normalize("update t set a = " + literal + " where b")).isEqualTo("update t set a = ? where b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select o1_0.id,o1_0.total from orders o1_0 where o1_0.customer_id=?",
                "select \"t1\".\"a\", `it's` from \"T 1\" where \"t1\".\"a\" = \"t2\".\"b\"",
                "select a - ?, count(*) from t2 where a is not null and b is true",
                "select größe, v$session, a #> ? from #temp",
                "insert into t (a, b) values (?, ?) on conflict (a) do update set b = ?, b = ?",
                "select f(?, ?) from t where a in (select b, b from u)",
                "select \"a\", max(\"b\") from \"t\" where \"c\" = ? order by \"a\"",
                "insert into \"t\" (\"a\", \"b\") values (?, ?)",
                "select a as \"A\" from t",
                "select password, identified from users where token = other",
                "update users set password = reset_token where id = ?",
                "(select a from t) union (select t.exec, execute_at from t)",
                "call next value for orders_seq",
                "drop table if exists orders",
                "begin pay.book(?, ?); end",
                "commit",
                "{? = call balance(?)}",
                "{call transfer(?, ?)}"
            })
    void keepsEverythingElse(String sql) {
        assertThat(normalize(sql)).isEqualTo(sql);
    }

    static Stream<List<String>> examples() {
        return Stream.of(
                List.of("  select\n\ta ,  b\r\nfrom ( t ) ; ", "select a, b from (t)"),
                List.of("select a /*route='%2Fx',traceparent='00-5b'*/", "select a"),
                List.of("/* a /* nested */ it's */ select/**/a -- it's\nfrom t # it's", "select a from t"),
                List.of("select a-1, (b)-1 from t limit -1", "select a-?, (b)-? from t limit ?"),
                List.of("select a where d > date'2026-01-01' and e like\"a%\"", "select a where d > date? and e like?"),
                List.of("select a where a IN (1, -2,'x', null)", "select a where a IN (?)"),
                List.of("select a where a in (?::uuid, ?::uuid)", "select a where a in (?::uuid)"),
                List.of("select a where (a, b) in ((1, 2), (3, 4), (5, 6))", "select a where (a, b) in ((?, ?))"),
                List.of("select a where a = any(array[1, 2, 3])", "select a where a = any(array[?])"),
                List.of("values (1, \"a\"), (2, null), (3, 'c') returning a, a", "values (?, ?) returning a, a"),
                List.of("values (1, now()), (2, now()); select 1, 2", "values (?, now()); select ?, ?"),
                List.of("from (values (1), (2)) as v(a)", "from (values (?)) as v(a)"),
                List.of("values (1), (2) as new on duplicate key", "values (?) as new on duplicate key"),
                List.of("select 'never closed", "select ?"),
                List.of("-- nothing", ""));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void dropsCommentsAndCollapsesListsAndWhitespace(List<String> example) {
        assertThat(normalize(example.get(0))).isEqualTo(example.get(1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            create user u identified by pw default tablespace t | create user ...
            ALTER USER u IDENTIFIED BY "new" REPLACE old        | ALTER USER ...
            grant select on t to u identified with p as "hash"  | grant ...
            create table t (a int encrypt identified by pw)     | create table t ...
            create user u with password pw; select a            | create user ...; select a
            select a; change master to master_password=pw       | select a; change ...
            connect scott/tiger                                 | connect ...
            pragma key=pw                                       | pragma ...
            set search_path to acme, public                     | set search_path ...
            alter session set current_schema = acme             | alter session ...
            exec sp_addlogin ann, pw                            | exec sp_addlogin ...
            EXECUTE [dbo].[login] @name = ann                   | EXECUTE [dbo].[login] ...
            sp_addlogin ann, pw                                 | sp_addlogin ...
            insert into t exec p pw                             | insert into t exec p ...
            select f(1)exec p pw                                | select f(?)exec p ...
            call login(1, pw)                                   | call login ...
            {? = call login(pw)}                                | {? = call login ...
            auth pw                                             | auth ...
            select "x", concat(a, "x"), _utf8"x" "y" from t     | select ?, concat(a, ?), _utf8? ? from t
            select a from t where "x" = a or a between b and "x"| select a from t where ? = a or a between b and ?
            select trim("x" from "y"), case a when "x" then b end | select trim(? from ?), case a when ? then b end
            call p("x")                                         | call p(?)
            prepare s from "select 'x'"                         | prepare ...
            select a from t where a = "O"Brien" or a = "D"Arcy" | select a from t where a = ...
            """)
    void hidesValuesThatLookLikeNames(String sql, String expected) {
        assertThat(normalize(sql)).isEqualTo(expected);
        assertThat(SqlStructure.of(expected)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exec sp_addlogin ann, pw        | exec sp_addlogin ann, pw
            exec p @a = 1, @b = 2           | exec p @a = ?
            set x = 1, y = 2                | set x = ?
            create user u identified by pw  | create user u identified by ?
            connect scott/tiger             | connect ?
            """)
    void whatAnEarlierReleaseStoredBecomesTodaysText(String sql, String stored) {
        assertThat(SqlStructure.of(stored)).isEqualTo(normalize(sql));
    }

    @Test
    void stopsWhereBackslashesAllowTwoReadings() {
        assertThat(normalize("update t set a = 'it\\'s a secret\\'s tail'")).isEqualTo("update t set a = ...");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'O'Brien' and b = 'secret'",
                "'O'Brien' and b = 'D'Arcy'",
                "'James' secret'",
                "'O'Brien' and b = 'it\\'s a secret\\'s tail'",
                "\"5\" secret\""
            })
    void stopsAtTheFirstStringIfAQuoteIsNotEscaped(String rest) {
        assertThat(normalize("select 1 from t where a = " + rest)).isEqualTo("select ? from t where a = ...");
    }

    @Test
    void revealsNoValueAfterAQuoteInSyntaxThatItDoesNotKnow() {
        assertThat(normalize("select [it's] from t where a = 'secret'")).isEqualTo("select [it ...");
        assertThat(normalize("select a //don't\nfrom t where a = 'secret'")).isEqualTo("select a from t where a = ?");
    }

    @Test
    void shortensLongStatementsInTheMiddleAndKeepsThemApart() {
        String columns = "col,".repeat(MOST_CHARS);
        String one = normalize("select " + columns + "a," + columns + "z from t where id = 1");
        String other = normalize("select " + columns + "b," + columns + "z from t where id = 1");

        assertThat(one).hasSizeLessThanOrEqualTo(MOST_CHARS).isNotEqualTo(other);
        assertThat(one).startsWith("select col,").endsWith("z from t where id = ?");
    }

    @Test
    void theResultDependsNeitherOnValuesNorOnTheirNumber() {
        forAll(500, input -> {
            List<String> literals = input.list(1, 8, () -> literal(input));
            String sql = "insert into t values (" + String.join(", 1), (", literals) + ", 1) on conflict where a in ("
                    + String.join(",", literals) + ")";

            assertThat(normalize(sql)).isEqualTo("insert into t values (?, ?) on conflict where a in (?)");
        });
    }

    @Test
    void revealsNoValueWhetherOrNotBackslashesEscape() {
        forAll(1000, input -> {
            List<String> values = input.list(1, 4, () -> value(input));
            boolean escapes = input.nextBoolean();
            List<String> literals = values.stream()
                    .map(value -> escapes ? value.replace("\\", "\\\\").replace("'", "\\'") : value.replace("'", "''"))
                    .toList();

            assertThat(normalize("select f('" + String.join("', '", literals) + "') from t"))
                    .doesNotContain(SECRET);
        });
    }

    @Test
    void acceptsAnyText() {
        forAll(2000, input -> {
            String text = noise(input);
            assertThat(normalize(text)).hasSizeLessThanOrEqualTo(MOST_CHARS).doesNotContainPattern("[\\x00-\\x1f]");
        });
    }

    private static String literal(RandomInput input) {
        return switch (input.index(5)) {
            case 0 -> "'" + value(input).replace("\\", "").replace("'", "''") + "'";
            case 1 -> "E'" + value(input).replace("\\", "\\\\").replace("'", "\\'") + "'";
            case 2 -> "$q$" + value(input) + "$q$";
            case 3 -> String.valueOf(input.longBetween(Long.MIN_VALUE, Long.MAX_VALUE));
            default -> String.valueOf(finiteDouble(input));
        };
    }

    /** SQL has no literals for infinity and NaN. */
    private static double finiteDouble(RandomInput input) {
        if (input.index(4) == 0) {
            return input.oneOf(List.of(0.0, -0.0, Double.MIN_VALUE, Double.MAX_VALUE, -Double.MAX_VALUE));
        }
        return input.longBetween(Long.MIN_VALUE, Long.MAX_VALUE) / 100.0;
    }

    private static String noise(RandomInput input) {
        String parts =
                "' \" ` \\ $ $$ # // { } -- /* */ ( ) [ ] , ; 1 . - e q U& in values select set password \n \t é";
        return joined(input, parts.split(" "));
    }

    private static String value(RandomInput input) {
        return joined(input, SECRET, SECRET, "'", "\"", "\\", " ", "--", "/*", "*/", "$$", ")", ",", "\n");
    }

    private static String joined(RandomInput input, String... parts) {
        return String.join("", input.list(0, 12, () -> input.oneOf(List.of(parts))));
    }
}
