package dev.postage.agent.repeats;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReadOnlySqlTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select o.id, o.last_update from orders o where o.id = ?;",
                "/* load Order */ SELECT COUNT (*)\nFROM orders WHERE (a = 1 OR b IN (?, ?)) AND c=(2 * (3))",
                "with recent as (select max(id) m from orders) select coalesce(m, 0) from recent",
                "select \"id\" from shop.orders join items using (id)"
            })
    void acceptsAQueryWithWellKnownFunctions(String sql) {
        assertThat(ReadOnlySql.matches(sql)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select take_ticket() from dual",
                "select * from take_ticket\r\n(1)",
                "select max(take_ticket(id)) from orders",
                "select \"takeTicket\"() from dual",
                "select `take`() from dual",
                "select shop.count(1) from dual",
                "select take/* one */(1) from dual",
                "select zählemax(1) from dual",
                "select random() from dual",
                "select tickets.nextval from dual",
                "select next value for tickets from dual",
                "select current_timestamp from dual",
                "select @n := @n + 1 from orders",
                "select id from orders\rfor\rupdate",
                "select id from orders lock in share mode",
                "select id into copy from orders",
                "with gone as (delete from orders returning id) select id from gone",
                "select id from orders; truncate orders",
                "call tickets()",
                "/* select id from orders",
                ""
            })
    void refusesWhatMayWriteOrVary(String sql) {
        assertThat(ReadOnlySql.matches(sql)).isFalse();
    }
}
