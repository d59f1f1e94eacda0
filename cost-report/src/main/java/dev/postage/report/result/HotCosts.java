package dev.postage.report.result;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.result.HotMethod.Cost;
import dev.postage.report.result.HotMethod.Totals;
import dev.postage.report.runs.MethodKey;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Adds up what a hot method costs at one commit. */
public final class HotCosts {
    private HotCosts() {}

    /** A method without a verdict: its cost in all these tests, and in the one in which a call costs most. */
    public static HotMethod measured(MethodKey method, Collection<SuiteCost> suites) {
        Map<String, MethodCost> rows = new TreeMap<>();
        for (SuiteCost suite : suites) {
            suite.tests()
                    .forEach(row -> row.costsOf(method::equals)
                            .forEach((_, cost) -> rows.merge(TestCost.nameOf(row.method()), cost, MethodCost::plus)));
            suite.beyondRows().background().stream()
                    .filter(cost -> MethodCost.keyOf(cost).equals(method))
                    .forEach(cost -> rows.merge(MethodWorkload.BACKGROUND, MethodCost.of(cost), MethodCost::plus));
        }
        rows.values().removeIf(cost -> cost.calls() == 0);
        Optional<Cost> all = rows.size() > 1
                ? rows.values().stream().reduce(MethodCost::plus).map(sum -> costOf("all tests", sum))
                : Optional.empty();
        Optional<Cost> costliest = rows.keySet().stream()
                .map(name -> costOf(name, rows.get(name)))
                .max(Comparator.comparing(cost -> cost.after().perCall(Metric.INSTRUCTIONS)));
        return new HotMethod(
                method,
                Stream.concat(all.stream(), costliest.stream()).toList(),
                HotMethod.Reach.NONE,
                Optional.empty());
    }

    private static Cost costOf(String in, MethodCost cost) {
        return new Cost(
                in,
                Optional.empty(),
                Totals.of(new MethodCost(cost.betweenCommits(), Map.of())),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
}
