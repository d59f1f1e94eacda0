package dev.postage.report.code.loops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.waste.ItemWaste;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.runs.LineCost;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ItemWasteTest {
    private static final LineCost LOOP = line("shop.Orders", "list", 12);
    private static final LineCost READER = line("shop.Prices", "find", 30);

    @ParameterizedTest
    @CsvSource({
        "QUERY, read-for-each-item, Queries for each item, one query before the loop",
        "LAZY_ASSOCIATION, read-for-each-item, Loads an association for each item, a left fetch join",
        "REQUEST, read-for-each-item, Sends a request for each item, one request",
        "WRITE, write-for-each-item, Writes for each item, one batch"
    })
    void theAdviceFitsTheKindOfCall(ItemCall.Kind kind, String rule, String problem, String remedy) {
        Waste waste = advice(kind);

        assertThat(waste.rule()).isEqualTo(rule);
        assertThat(waste.problem()).isEqualTo(problem);
        assertThat(waste.remedy()).contains(remedy);
        assertThat(ItemWaste.isOne(waste)).isTrue();
    }

    @Test
    void namesTheLoopAndTheLineThatRunsTheStatement() {
        Waste waste = advice(ItemCall.Kind.QUERY, "select price");

        assertThat(waste.line().line()).isEqualTo(12);
        assertThat(waste.payer().line()).isEqualTo(30);
        assertThat(waste.payer().description()).isEqualTo("runs select price");
    }

    @Test
    void namesTheCalleeIfNoStatementWasSeen() {
        assertThat(advice(ItemCall.Kind.REQUEST).payer().description()).isEqualTo("calls Store.get");
    }

    @ParameterizedTest
    @CsvSource({
        "call-in-loop, shop.Orders, list, true",
        "mock-in-loop, shop.Prices, find, true",
        "rebuilt-object, shop.Orders, list, false",
        "call-in-loop, shop.Orders, find, false",
        "call-in-loop, shop.Carts, list, false"
    })
    void replacesOnlyAdviceOnLoopsInItsOwnMethods(String rule, String className, String method, boolean replaced) {
        assertThat(ItemWaste.replaces(advice(ItemCall.Kind.QUERY), rule, className, method))
                .isEqualTo(replaced);
    }

    @Test
    void otherAdviceReplacesNothing() {
        assertThat(ItemWaste.replaces(new Waste("list-search", LOOP, ""), "call-in-loop", "shop.Orders", "list"))
                .isFalse();
    }

    private static Waste advice(ItemCall.Kind kind, String... statements) {
        SortedSet<String> seen = new TreeSet<>(List.of(statements));
        ItemCall call = new ItemCall(
                new ItemCall.Use(kind, "Store.get", "", seen),
                new ItemCall.Route("shop.Orders#list", LOOP, List.of(LOOP, READER), Optional.empty()),
                Answer.YES,
                /* tested= */ true,
                /* skippable= */ false);
        return ItemWaste.of(call, Answer.YES);
    }

    private static LineCost line(String className, String method, int number) {
        return LineCost.at(className, method, "Shop.java", number);
    }
}
