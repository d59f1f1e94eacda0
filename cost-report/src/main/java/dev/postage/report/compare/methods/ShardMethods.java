package dev.postage.report.compare.methods;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.ShardResult;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.overall.BackgroundRule;
import dev.postage.report.verdict.overall.DoublingRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Carries the costs of the changed methods from each shard to the table of the whole comparison. */
public final class ShardMethods {
    private ShardMethods() {}

    static List<ShardResult.Sum> sums(MethodKey key, List<MethodWorkload> workloads) {
        List<ShardResult.Sum> sums = new ArrayList<>();
        for (MethodWorkload work : workloads) {
            sides(work).forEach((side, costs) -> {
                BiConsumer<Optional<SourceSite>, Counts> add = (site, cost) -> sums.add(new ShardResult.Sum(
                        work.name(), side, work.confirmed().contains(key), site, ShardResult.Work.of(cost)));
                if (costs.containsKey(key)) {
                    add.accept(Optional.empty(), costs.get(key).total());
                    costs.get(key).sites().forEach((site, cost) -> add.accept(Optional.of(site), cost));
                }
            });
        }
        return sums;
    }

    /** The table that one run of all their tests would have, the most important method first. */
    public static List<ChangedMethod> merge(List<ShardResult> shards, boolean strict) {
        List<DoublingRule> rules =
                workloads(shards, strict).stream().map(DoublingRule::new).toList();
        Map<MethodKey, List<ChangedMethod>> rows = shards.stream()
                .flatMap(shard -> shard.methods().stream())
                .collect(Collectors.groupingBy(
                        ShardResult.Method::key,
                        LinkedHashMap::new,
                        Collectors.mapping(ShardResult.Method::row, Collectors.toList())));
        return MethodComparison.ranked(rows.keySet().stream().map(key -> {
            ChangedMethod first = rows.get(key).getFirst();
            Map<Integer, Boolean> lines = first.lines().stream()
                    .collect(Collectors.toMap(
                            ChangedMethod.Line::line, ChangedMethod.Line::changed, Boolean::logicalOr));
            ChangedMethod merged = ChangedMethodBuilder.of(key, rules, strict)
                    .build(first.code(), lines, advice(rows.get(key)), first.source(), List.of());
            return rows.get(key).stream().anyMatch(ChangedMethod::becameUncompiled) ? merged.asUncompiled() : merged;
        }));
    }

    private static Collection<MethodWorkload> workloads(List<ShardResult> shards, boolean strict) {
        Map<String, MethodWorkload> workloads = new LinkedHashMap<>();
        for (ShardResult shard : shards) {
            for (ShardResult.Method method : shard.methods()) {
                for (ShardResult.Sum sum : method.sums()) {
                    MethodWorkload work = workloads.computeIfAbsent(
                            sum.workload(),
                            _ -> new MethodWorkload(
                                    sum.workload(),
                                    new HashMap<>(),
                                    new HashMap<>(),
                                    new HashMap<>(),
                                    new HashMap<>(),
                                    new HashSet<>()));
                    sides(work)
                            .getOrDefault(sum.side(), new HashMap<>())
                            .merge(method.key(), cost(sum), MethodCost::plus);
                    if (sum.confirmed()) {
                        work.confirmed().add(method.key());
                    }
                }
            }
        }
        MethodWorkload background = workloads.get(MethodWorkload.BACKGROUND);
        if (background != null) {
            // a shard has only confirmed that a method doubles in its own tests
            background.confirmed().retainAll(BackgroundRule.suspects(background, strict));
        }
        return workloads.values();
    }

    private static Map<String, Map<MethodKey, MethodCost>> sides(MethodWorkload work) {
        return new TreeMap<>(Map.of(
                "before",
                work.comparedBefore(),
                "after",
                work.comparedAfter(),
                "all",
                work.totalAfter(),
                "allBefore",
                work.totalBefore()));
    }

    private static MethodCost cost(ShardResult.Sum sum) {
        Counts counts = sum.work().counts();
        return sum.site()
                .map(site -> new MethodCost(Counts.ZERO, Map.of(site, counts)))
                .orElseGet(() -> new MethodCost(counts, Map.of()));
    }

    /** Each finding once, from the shard that saw most calls. */
    private static List<ChangedMethod.Remedy> advice(List<ChangedMethod> rows) {
        Map<String, ChangedMethod.Remedy> found = new LinkedHashMap<>();
        rows.stream()
                .sorted(Comparator.comparingLong(row -> -row.costs().stream()
                        .mapToLong(cost -> cost.after().calls())
                        .sum()))
                .flatMap(row -> row.advice().stream())
                .forEach(each -> found.putIfAbsent(each.line() + each.rule(), each));
        return List.copyOf(found.values());
    }
}
