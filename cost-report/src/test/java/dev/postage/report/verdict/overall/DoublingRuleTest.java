package dev.postage.report.verdict.overall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.SourceSite;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        MethodCost caller = calling(950, VALID, 900);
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

    @Test
    void anOperatorKeepsItsNoticeIfALaterOneGrewByAnotherAmountOrHasNone() {
        MethodKey operator = new MethodKey("shop.Flow$N", "emit", "()V");
        Map<MethodKey, MethodCost> before = Map.of(operator, cost(1, 500, 0), VALID, cost(1, 100, 0));

        assertThat(rule(before, Map.of(operator, cost(1, 1_000, 0), VALID, cost(1, 900, 0)))
                        .doubled(operator))
                .contains(Metric.INSTRUCTIONS);
        assertThat(rule(before, Map.of(operator, cost(1, 1_300, 0), VALID, cost(9, 900, 0)))
                        .doubled(operator))
                .contains(Metric.INSTRUCTIONS);
    }

    @Test
    void workThatMovesIntoACalleeGetsNoNotice() {
        DoublingRule rule = rule(
                Map.of(PAGE, cost(1, 1_000, 0), VALID, cost(1, 100, 0)),
                Map.of(PAGE, calling(1_000, VALID, 900), VALID, cost(1, 900, 0)));

        assertThat(rule.doubled(VALID)).isEmpty();
        assertThat(rule.isMoved(VALID)).isTrue();
    }

    @Test
    void recursionHidesNoNotice() {
        Map<MethodKey, MethodCost> before = Map.of(PAGE, cost(1, 100, 0), VALID, cost(1, 100, 0));
        DoublingRule direct = rule(before, Map.of(PAGE, calling(1_000, PAGE, 900), VALID, cost(1, 100, 0)));
        DoublingRule mutual = rule(before, Map.of(PAGE, calling(1_000, VALID, 900), VALID, calling(950, PAGE, 900)));

        assertThat(List.of(direct.doubled(PAGE), mutual.doubled(PAGE), mutual.doubled(VALID)))
                .containsOnly(Optional.of(Metric.INSTRUCTIONS));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"the callee is merely called more often, 100, 9", "the callee explains too little of it, 300, 1"})
    void theCallerKeepsItsNotice(String story, long calleeBefore, long calleeCalls) {
        DoublingRule rule = rule(
                Map.of(PAGE, cost(1, 100, 0), VALID, cost(1, calleeBefore, 0)),
                Map.of(PAGE, calling(1_000, VALID, 900), VALID, cost(calleeCalls, 900, 0)));

        assertThat(rule.doubled(PAGE)).as(story).contains(Metric.INSTRUCTIONS);
    }

    @Test
    void theCallerKeepsItsNoticeIfTheCalleeTookOverWorkFromAnother() {
        MethodKey checkOut = new MethodKey("shop.Orders", "checkOut", "()V");
        DoublingRule rule = rule(
                Map.of(PAGE, cost(1, 100, 0), checkOut, cost(1, 2_000, 0), VALID, cost(1, 100, 0)),
                Map.of(
                        PAGE, calling(1_000, VALID, 900),
                        checkOut, calling(1_000, VALID, 900),
                        VALID, cost(2, 1_800, 0)));

        assertThat(rule.doubled(VALID)).isEmpty();
        assertThat(rule.doubled(PAGE)).contains(Metric.INSTRUCTIONS);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            twice the rows in a test,     tests,              10, true
            a few more rows,              tests,              15, false
            the first rows,               tests,              0,  false
            whatever a consumer has read, background threads, 10, false
            """)
    void comparesRowsOnlyIfTheSameWereAskedFor(String story, String workload, long rowsBefore, boolean doubled) {
        DoublingRule rule = rule(workload, Map.of(PAGE, reading(rowsBefore)), Map.of(PAGE, reading(20)));

        assertThat(rule.doubled(PAGE)).as(story).isEqualTo(doubled ? MetricId.parse("sql.rows") : Optional.empty());
    }

    @Test
    void aFirstQueryDoublesAMethod() {
        DoublingRule rule = rule(Map.of(PAGE, cost(1, 100, 0)), Map.of(PAGE, with(1, "sql.statements")));

        assertThat(rule.doubled(PAGE)).isEqualTo(MetricId.parse("sql.statements"));
    }

    @ParameterizedTest
    @CsvSource({"1, true", "0, false"})
    void aNewLockNeedsACallThatTakesIt(long calls, boolean newLock) {
        MethodCost locking = with(calls, InclusiveCost.LOCKS, InclusiveCost.SHARED_LOCKS);
        DoublingRule rule = rule(Map.of(PAGE, cost(1, 100, 0)), Map.of(PAGE, locking));

        assertThat(rule.doubled(PAGE)).isEqualTo(newLock ? Optional.of(DoublingRule.SHARED_LOCKS) : Optional.empty());
    }

    @Test
    void inTheBackgroundEachCallMustDouble() {
        Map<MethodKey, MethodCost> before = Map.of(PAGE, cost(10, 10_000, 0));
        Map<MethodKey, MethodCost> moreCalls = Map.of(PAGE, cost(20, 30_000, 0));

        assertThat(rule(before, moreCalls).doubled(PAGE)).contains(Metric.INSTRUCTIONS);
        assertThat(rule(MethodWorkload.BACKGROUND, before, moreCalls).doubled(PAGE))
                .isEmpty();
        assertThat(rule(MethodWorkload.BACKGROUND, before, Map.of(PAGE, cost(10, 30_000, 0)))
                        .doubled(PAGE))
                .contains(Metric.INSTRUCTIONS);
    }

    private static DoublingRule rule(Map<MethodKey, MethodCost> before, Map<MethodKey, MethodCost> after) {
        return rule(MethodWorkload.TESTS, before, after);
    }

    private static DoublingRule rule(
            String workload, Map<MethodKey, MethodCost> before, Map<MethodKey, MethodCost> after) {
        return new DoublingRule(new MethodWorkload(workload, before, after, after));
    }

    private static MethodCost calling(long instructions, MethodKey callee, long inCallee) {
        return new MethodCost(
                cost(1, instructions, 0).total(),
                Map.of(
                        new SourceSite("Orders.java", 7, "", callee.qualifiedName()),
                        cost(1, inCallee, 0).total()));
    }

    /** The usual cost with one of each event. */
    private static MethodCost with(long calls, String... events) {
        MethodCost cost = cost(calls, 100, 0);
        for (String event : events) {
            cost = cost.plus(new MethodCost(MethodCost.event(event, 1)));
        }
        return cost;
    }

    private static MethodCost reading(long rows) {
        return cost(1, 100, 0).plus(new MethodCost(MethodCost.event("sql.rows", rows), Map.of()));
    }

    static MethodCost cost(long calls, long instructions, long objects) {
        return new MethodCost(
                new Counts(instructions, objects, 0, new TreeMap<>(Map.of(MethodCost.ENTRIES, calls))), Map.of());
    }
}
