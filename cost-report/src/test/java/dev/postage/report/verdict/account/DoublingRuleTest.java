package dev.postage.report.verdict.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DoublingRuleTest {
    private static final MethodKey PAGE = new MethodKey("shop.Orders", "page", "()V");
    private static final MethodKey VALID = new MethodKey("shop.Cart", "valid", "()V");

    @ParameterizedTest
    @CsvSource({
        "100, 1, 200, true",
        "100, 1, 199, false",
        "10, 1, 60, true",
        "10, 1, 59, false",
        "100, 3, 300, false",
        "100, 6, 300, true",
        "100, 0, 0, false"
    })
    void goesByTheTotalAboveAFloor(long before, long calls, long after, boolean doubled) {
        assertThat(rule(Map.of(PAGE, cost(1, before, 0)), Map.of(PAGE, cost(calls, after, 0)))
                        .doubled(PAGE)
                        .isPresent())
                .isEqualTo(doubled);
    }

    @Test
    void letsObjectsBuyInstructions() {
        Map<MethodKey, MethodCost> before = Map.of(PAGE, cost(1, 100, 0));
        assertThat(rule(before, Map.of(PAGE, cost(1, 120, 4))).doubled(PAGE)).contains(Metric.BLOCKS);
        assertThat(rule(before, Map.of(PAGE, cost(1, 80, 4))).doubled(PAGE)).isEmpty();
    }

    @Test
    void givesTheNoticeToTheCalleeThatGrew() {
        MethodCost callee = cost(1, 900, 0);
        MethodCost caller = new MethodCost(
                cost(1, 950, 0).total(),
                Map.of(new SourceSite("Orders.java", 7, "", VALID.qualifiedName()), callee.total()));
        DoublingRule rule =
                rule(Map.of(PAGE, cost(1, 140, 0), VALID, cost(1, 100, 0)), Map.of(PAGE, caller, VALID, callee));
        assertThat(rule.doubled(PAGE)).isEmpty();
        assertThat(rule.doubled(VALID)).contains(Metric.INSTRUCTIONS);
    }

    @ParameterizedTest
    @CsvSource({"shop.Flow$N, 1000, false", "shop.Flow$N, 9000, true", "shop.Flow, 1000, true"})
    void leavesTheNoticeToALaterOperatorOnlyIfThatHasAllTheGrowth(String type, long after, boolean doubled) {
        MethodKey operator = new MethodKey(type, "emit", "()V");
        DoublingRule rule = rule(
                Map.of(operator, cost(1, 200, 0), VALID, cost(1, 100, 0)),
                Map.of(operator, cost(1, after, 0), VALID, cost(1, 900, 0)));

        assertThat(rule.doubled(operator).isPresent()).isEqualTo(doubled);
        assertThat(rule.doubled(VALID)).contains(Metric.INSTRUCTIONS);
    }

    private static DoublingRule rule(Map<MethodKey, MethodCost> before, Map<MethodKey, MethodCost> after) {
        return new DoublingRule(new MethodWorkload(MethodWorkload.TESTS, before, after, after));
    }

    private static MethodCost cost(long calls, long instructions, long objects) {
        return new MethodCost(
                new Counts(instructions, objects, 0, new TreeMap<>(Map.of(MethodCost.ENTRIES, calls))), Map.of());
    }
}
