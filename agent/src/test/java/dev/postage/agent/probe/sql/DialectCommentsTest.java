package dev.postage.agent.probe.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.SqlComments;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DialectCommentsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "#madeup",
                "##madeup",
                "#made.up",
                "#made@up.example",
                "#> madeup",
                "#--- madeup",
                "#!madeup",
                "#it's madeup",
                "#madeup from #madeup",
                "//madeup",
                "// madeup",
                "{madeup}"
            })
    void removesACommentAfterAnyWord(String comment) {
        String statement = "select a, b from t, u join v on c = d where e order by f for update ";
        for (int i = statement.indexOf(' '); i >= 0; i = statement.indexOf(' ', i + 1)) {
            for (String gap : new String[] {"", " ", "\n"}) {
                String commented = statement.substring(0, i) + gap + comment + "\n" + statement.substring(i);
                assertThat(SqlNormalizer.normalize(commented)).as(commented).isEqualTo(statement.strip());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select #t.a from #t join ##u on #t.id = ##u.id",
                "select a\nfrom t, #u\nwhere b = ?",
                "insert into #t (a,\nb) values (?, ?)",
                "insert into #t\nselect a from tempdb..#u",
                "update #t set a = ?",
                "drop table if exists #t",
                "select a #> ?, a#>>?, a #- ?, v <#> w from t",
                "select serial#, [Order #], `a#b`, t.\"c//d\" from t",
                "{call price(?)}",
                "{? = call price(?)}",
                "select {fn now()}"
            })
    void keepsCodeThatCannotBeAComment(String statement) {
        String text = SqlNormalizer.normalize(statement);
        assertThat(text).isEqualTo(statement.replace('\n', ' '));
        assertThat(SqlComments.cutOff(text)).isEqualTo(text);
    }

    @Test
    void hidesAStringThatStartsInWhatMayBeCode() {
        assertThat(SqlNormalizer.normalize("select a // 2, 'one\nmadeup' from t"))
                .isEqualTo("select a ...");
    }

    @Test
    void cutsOffTheCommentsThatEarlierReleasesStored() {
        assertThat(SqlComments.cutOff("select a, #madeup b from t")).isEqualTo("select a, ...");
        assertThat(SqlComments.cutOff("select a from t // madeup")).isEqualTo("select a from t ...");
    }
}
