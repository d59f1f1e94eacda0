package dev.postage.report.watch.costs;

import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PathCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Subtracts the methods and call paths of two snapshots. The threads that represent requests stay separate. All others
 * are added up, because a thread may have another name in the later snapshot.
 */
final class ThreadDifference {
    private static final String OTHER_THREADS = "(other threads)";

    private final Map<MethodName, Integer> indexes = new LinkedHashMap<>();
    private final Map<String, SortedMap<Integer, Cost>> byMethod = new TreeMap<>();
    private final Map<String, PathSums> byPath = new TreeMap<>();

    /** The difference is empty if either snapshot has only rows. */
    ThreadDifference(RawCounts earlier, RawCounts later) {
        if (!earlier.methods().isEmpty() && !later.methods().isEmpty()) {
            apply(later, RawCosts::plus);
            apply(earlier, RawCosts::minus);
        }
    }

    private void apply(RawCounts counts, BinaryOperator<Cost> operation) {
        counts.methods().forEach(method -> indexes.putIfAbsent(method, indexes.size()));
        int[] methods = counts.methods().stream().mapToInt(indexes::get).toArray();
        Snapshot last = counts.snapshots().getLast();
        for (ThreadCounts thread : last.threads()) {
            Map<Integer, Cost> costs = byMethod.computeIfAbsent(group(thread.name()), _ -> new TreeMap<>());
            for (MethodCounts method : thread.methods()) {
                int index = methods[method.method()];
                costs.put(index, operation.apply(costs.getOrDefault(index, RawCosts.ZERO), RawCosts.of(method)));
            }
        }
        for (PathCounts paths : counts.paths()) {
            byPath.computeIfAbsent(group(paths.thread()), PathSums::new).apply(paths, methods, operation);
        }
    }

    private static String group(String thread) {
        return thread.startsWith(ServiceCounts.THREAD_PREFIX) ? thread : OTHER_THREADS;
    }

    List<MethodName> methods() {
        return List.copyOf(indexes.keySet());
    }

    /** Without types and items. */
    List<ThreadCounts> counts() {
        return byMethod.keySet().stream().map(this::thread).toList();
    }

    private ThreadCounts thread(String name) {
        List<MethodCounts> methods = new ArrayList<>();
        byMethod.get(name).forEach((method, cost) -> {
            if (!cost.equals(RawCosts.ZERO)) {
                methods.add(new MethodCounts(method, cost.instructions(), cost.blocks(), cost.bytes(), cost.extra()));
            }
        });
        Cost sum = methods.stream().map(RawCosts::of).reduce(RawCosts.ZERO, RawCosts::plus);
        return new ThreadCounts(
                name, sum.instructions(), sum.blocks(), sum.bytes(), ThreadCounts.VM_BYTES_UNKNOWN, methods, List.of());
    }

    List<PathCounts> paths() {
        return byPath.values().stream()
                .map(PathSums::counts)
                .filter(paths -> paths.size() > 0)
                .toList();
    }
}
