package dev.postage.report.compare.methods;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Adds scenarios, endpoints and benchmarks to the table of changed methods.
 *
 * @param edited the names of the cases whose own code has changed, so that they may do other work
 */
public record ScenarioMethods(MethodComparison table, Set<String> edited) {
    /** The share of its instructions by which a case must move to get lines although its methods have a cost. */
    private static final double NOTABLE = 0.1;

    /** How far the instructions per message have moved either way, as a share; negative without an earlier cost. */
    public static double movement(Optional<Cost> before, Cost now) {
        return before.map(old -> Math.abs(perMessage(now) / Math.max(1, perMessage(old)) - 1))
                .orElse(-1.0);
    }

    private static double perMessage(Cost cost) {
        return (double) cost.figures().steady().instructions() / cost.figures().messages();
    }

    /** Whether the lines of a case would add enough to the table to justify further JVMs. */
    public boolean needsLines(Optional<Cost> before, Cost now) {
        Set<MethodKey> ran = ranIn(now);
        Map<String, List<MethodKey>> byClass = ran.stream().collect(Collectors.groupingBy(MethodKey::className));
        return table.edits().methods().keySet().stream()
                .filter(method -> ran.contains(method)
                        || byClass.getOrDefault(method.className(), List.of()).stream()
                                .anyMatch(other -> mayBeLambdaOf(method, other)))
                .anyMatch(method -> !table.hasCost(method, before.isPresent()) || movement(before, now) >= NOTABLE);
    }

    private static boolean mayBeLambdaOf(MethodKey method, MethodKey other) {
        return other.name().startsWith("lambda$" + method.name() + "$")
                || other.name().startsWith(method.name() + "$lambda");
    }

    /**
     * Adds a case, unless its call tree is missing or cut off.
     *
     * @param before empty unless the earlier side did the same work
     */
    public void add(Optional<Cost> before, Cost now) {
        table.addWaste(now.lines().inefficiencies().waste());
        now.lines().calls().methods().ifPresent(costs -> {
            MethodWorkload work =
                    new MethodWorkload(now.scenario().name(), new HashMap<>(), new HashMap<>(), new HashMap<>(costs));
            work.totalAfter().keySet().retainAll(table.edits().methods().keySet());
            before.filter(old -> old.lines().calls().methods().isPresent()).ifPresent(old -> compare(old, now, work));
            table.add(work);
        });
    }

    /** A method that ran on one side without getting a cost must not seem to be new or unused. */
    private void compare(Cost before, Cost now, MethodWorkload work) {
        Map<MethodKey, MethodCost> costs = before.lines().calls().methods().orElseThrow();
        Set<MethodKey> earlier = ranIn(before);
        earlier.addAll(costs.keySet());
        Set<MethodKey> later = ranIn(now);
        work.comparedAfter().putAll(work.totalAfter());
        table.edits().successors(earlier).forEach((old, method) -> {
            if (!costs.containsKey(old)) {
                work.comparedAfter().remove(method);
            } else if (work.totalAfter().containsKey(method) || !later.contains(method)) {
                work.comparedBefore().put(method, new MethodCost(costs.get(old).total(), Map.of()));
            }
        });
    }

    private static Set<MethodKey> ranIn(Cost cost) {
        return cost.methods().keySet().stream().map(SourceNames::stable).collect(Collectors.toCollection(HashSet::new));
    }
}
