package dev.postage.agent.probe.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.SqlKind;
import dev.postage.agent.sites.BuiltInMetric;
import dev.postage.agent.sites.SiteRegistry;
import java.util.List;
import net.bytebuddy.ByteBuddy;
import org.junit.jupiter.api.Test;

class SqlProbeTest {
    @Test
    void namesAClientThatBypassesJdbcOnceItIsUsed() throws ClassNotFoundException {
        Class<?> api = new ByteBuddy()
                .makeInterface()
                .name("io.r2dbc.spi.Statement")
                .make()
                .load(getClass().getClassLoader())
                .getLoaded();
        Class<?> driver =
                new ByteBuddy().subclass(api).make().load(api.getClassLoader()).getLoaded();
        Class<?>[] loaded = {String.class, api, driver};
        SqlProbe probe = new SqlProbe();
        assertThat(probe.problem(BuiltInMetric.SQL_STATEMENTS, loaded)).isEmpty();

        Class.forName(driver.getName(), true, driver.getClassLoader());

        assertThat(probe.problem(BuiltInMetric.SQL_STATEMENTS, loaded))
                .isEqualTo("The program uses R2DBC, and SQL is counted only for JDBC drivers.")
                .isEqualTo(probe.problem(BuiltInMetric.SQL_COMMITS, loaded));
        assertThat(probe.problem(BuiltInMetric.LOCKS, loaded)).isEmpty();
    }

    @Test
    void textsBeyondTheLimitShareOneItem() {
        SiteRegistry sites = new SiteRegistry(List.of());
        StatementRegistry statements = new StatementRegistry(sites);
        for (int i = 0; i < StatementRegistry.MOST_TEXTS; i++) {
            assertThat(statements.number("select 1 from t" + i)).isEqualTo(i);
        }

        int others = statements.number("select 1 from u");

        assertThat(sites.entry(others).sites().metrics().get(0).item()).isEqualTo("(other statements)");
        assertThat(statements.number("select 1 from v")).isEqualTo(others);
        int write = statements.number("delete from v");
        assertThat(sites.entry(write).sites().metrics().get(0).item()).isEqualTo("(other statements)");
        assertThat(SqlKind.of(sites.entry(others).sites().className())).isEqualTo(SqlKind.QUERY);
        assertThat(SqlKind.of(sites.entry(write).sites().className())).isEqualTo(SqlKind.WRITE);
        assertThat(statements.number("select 2 from t7")).isEqualTo(7);
    }
}
