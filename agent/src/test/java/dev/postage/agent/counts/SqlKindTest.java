package dev.postage.agent.counts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SqlKindTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/* delete later */ (SELECT a FROM t) union (select b from u) | QUERY",
                "select a from t where b = ? for update | QUERY",
                "select replace(a, ?, ?) from t | QUERY",
                "with x as (select replace(a, ?, ?) from t) select * from x | QUERY",
                "from Shelf where id = :id | QUERY",
                "insert into t (a) values (?) returning id | WRITE",
                "with x as (select a from t) insert into u select a from x | WRITE",
                "with gone as (delete from t returning a) select a from gone | WRITE",
                "select nextval(?) | WRITE",
                "select next value for jars | WRITE",
                "drop table t | WRITE",
                "{? = call f(?)} | UNKNOWN",
                "(unknown statements) | UNKNOWN",
                "'' | UNKNOWN"
            })
    void classifiesAStatementByItsText(String statement, SqlKind kind) {
        assertThat(SqlKind.of(statement)).isEqualTo(kind);
    }
}
