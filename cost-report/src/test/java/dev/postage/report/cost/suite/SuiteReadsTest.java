package dev.postage.report.cost.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.ReadPath;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SuiteReadsTest {
    private static final ReadPath ORDERS = query("select * from orders");
    private static final ReadPath ITEMS = query("select * from items");

    @Test
    void aPathThatSeveralJvmsTookIsListedOnce() {
        assertThat(jvm(ORDERS.line()).plus(jvm(ORDERS.line() + ITEMS.line())))
                .isEqualTo(new SuiteReads(List.of(ORDERS, ITEMS), true));
    }

    @Test
    void oneJvmWithTooManyPathsMakesTheSuiteIncomplete() {
        SuiteReads whole = jvm(ORDERS.line());
        SuiteReads cut = jvm(ITEMS.line() + ReadPath.INCOMPLETE);

        assertThat(whole.plus(cut)).isEqualTo(new SuiteReads(List.of(ORDERS, ITEMS), false));
        assertThat(cut.plus(whole)).isEqualTo(new SuiteReads(List.of(ITEMS, ORDERS), false));
    }

    @Test
    void aJvmThatReadNothingIsComplete() {
        assertThat(SuiteReads.in(Map.of())).isEqualTo(new SuiteReads(List.of(), true));
    }

    private static SuiteReads jvm(String recorded) {
        return SuiteReads.in(Map.of(ReadPath.ENTRY, recorded));
    }

    private static ReadPath query(String statement) {
        return new ReadPath(
                ReadPath.Kind.SQL, statement, List.of(new ReadPath.Step("Shop", "list", 7, "executeQuery", "")));
    }
}
