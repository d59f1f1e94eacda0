package dev.postage.report.compare.scenarios;

import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.launch.BenchmarkCase;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Function;

/** Orders benchmarks by how likely they are to show what a change costs. */
final class BenchmarkOrder {
    private BenchmarkOrder() {}

    /**
     * Orders benchmark cases. Those that call changed code come first, the nearest in front. Among them, each method
     * gets one case before any gets a second, starting with its last parameters, which are usually the largest.
     *
     * @param cases in JMH's order
     * @param distance the number of calls from {@code package.Class#method} to changed code
     */
    static List<ConfiguredScenario> of(List<ConfiguredScenario> cases, Function<String, OptionalInt> distance) {
        record Rank(OptionalInt distance, int turn) {}
        Map<String, Integer> turns = new HashMap<>();
        Map<String, Rank> ranks = new HashMap<>();
        for (int i = cases.size() - 1; i >= 0; i--) {
            String method = new BenchmarkCase(cases.get(i).plan()).method();
            ranks.put(cases.get(i).name(), new Rank(distance.apply(method), turns.merge(method, 1, Integer::sum)));
        }
        Comparator<Rank> order = Comparator.comparing(
                        (Rank rank) -> rank.distance().isEmpty())
                .thenComparingInt(Rank::turn)
                .thenComparingInt(rank -> rank.distance().orElse(0));
        return cases.stream()
                .sorted(Comparator.comparing(each -> ranks.get(each.name()), order))
                .toList();
    }
}
