package dev.postage.report.verdict;

import dev.postage.report.baseline.BackgroundChange;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.RetainedMemory;
import dev.postage.report.verdict.diff.RenameDetector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A steady cost side by side with its baseline. A metric that only one side measured is left out, so that it never looks like
 * growth from zero.
 *
 * @param baseline what was saved
 * @param cost what was measured now
 */
record BaselineDiff(Recorded baseline, Cost cost) {
    /** The metrics that both sides have. */
    List<MetricId> metrics() {
        return cost.figures().metricsSharedWith(baseline.figures());
    }

    /** The metrics that fell and those that grew. */
    Movement movement() {
        Recorded now = Recorded.of(cost);
        Map<Integer, List<MetricId>> byDirection =
                metrics().stream().collect(Collectors.groupingBy(metric -> direction(metric, now)));
        return new Movement(byDirection.getOrDefault(-1, List.of()), byDirection.getOrDefault(1, List.of()));
    }

    private int direction(MetricId metric, Recorded now) {
        return metric.type().isBackground() && new BackgroundChange(baseline, now, Measure.steady(metric)).isNotable()
                ? 1
                : baseline.movedTo(now, Measure.steady(metric));
    }

    /** Whether any metric moved by more than its spread. */
    boolean moved() {
        return !movement().all().isEmpty();
    }

    /** The metrics by which to rank methods. A built-in metric that did not move would only point at noise. */
    List<MetricId> rankingMetrics() {
        List<MetricId> moved = movement().all();
        return metrics().stream()
                .filter(metric -> !metric.type().isBuiltIn() || moved.contains(metric))
                .toList();
    }

    /** The metrics for ranking methods after limits on these broke. If the methods have no comparable time, their counts are used. */
    List<MetricId> rankingMetrics(List<MetricId> broken) {
        return broken.contains(MetricId.time()) && !baseline.hasTimeByMethod()
                ? Stream.concat(broken.stream(), rankingMetrics().stream())
                        .distinct()
                        .toList()
                : broken;
    }

    /** Every method of either side, in order. A renamed method is paired with its old name. */
    List<MethodGrowth> methods() {
        Map<MethodKey, Counts> before = shared(baseline.methods());
        Map<MethodKey, Counts> now = shared(baseline.methodsLikeThese(cost.methods()));
        Map<MethodKey, MethodKey> renamed = RenameDetector.between(before, now);
        Set<MethodKey> methods = new TreeSet<>(before.keySet());
        methods.addAll(now.keySet());
        methods.removeAll(renamed.values());
        List<MethodGrowth> all = new ArrayList<>();
        for (MethodKey method : methods) {
            Optional<MethodKey> earlier = Optional.ofNullable(renamed.get(method));
            all.add(new MethodGrowth(
                    method,
                    before.getOrDefault(earlier.orElse(method), Counts.ZERO),
                    now.getOrDefault(method, Counts.ZERO),
                    earlier));
        }
        return all;
    }

    /** Every allocated type of either side; empty if the baseline has no usable types. */
    List<TypeGrowth> types() {
        return TypeDiff.all(
                baseline.types(), baseline.typesLikeThese(cost.breakdown().types()));
    }

    /** For each of these metrics in turn, the items that grew most. */
    List<ItemGrowth> grownItems(List<MetricId> metrics) {
        return metrics.stream()
                .flatMap(metric -> Rankings.items(items(metric), ItemGrowth::more).stream())
                .toList();
    }

    /** For each metric that moved, the items that changed most in either direction. */
    List<ItemGrowth> changedItems() {
        return movement().all().stream()
                .flatMap(metric -> Rankings.items(items(metric), item -> Math.abs(item.more())).stream())
                .toList();
    }

    private List<ItemGrowth> items(MetricId metric) {
        // the items of time are quantities of different things, which cannot be ranked as they are
        if (!metrics().contains(metric) || metric.type().isTime() || !baseline.hasItems(metric)) {
            return List.of();
        }
        Map<String, Long> now = baseline.itemsNamedLikeThese(cost.figures().steady(), metric);
        Map<String, Long> before =
                namedLike(now, baseline.itemsNamedLikeThese(baseline.figures().steady(), metric));
        return Stream.concat(before.keySet().stream(), now.keySet().stream())
                .distinct()
                .sorted()
                .map(item -> new ItemGrowth(metric, item, before.getOrDefault(item, 0L), now.getOrDefault(item, 0L)))
                .toList();
    }

    /**
     * Renames the earlier items to match the current ones. A retained type is the same item whether or not its growth
     * levels off.
     */
    private static Map<String, Long> namedLike(Map<String, Long> now, Map<String, Long> before) {
        Map<String, Long> renamed = new TreeMap<>();
        before.forEach((item, total) -> {
            String other = item.endsWith(RetainedMemory.LEVELS_OFF)
                    ? item.replace(RetainedMemory.LEVELS_OFF, "")
                    : item + RetainedMemory.LEVELS_OFF;
            renamed.put(now.containsKey(other) ? other : item, total);
        });
        return renamed;
    }

    private Map<MethodKey, Counts> shared(Map<MethodKey, Counts> methods) {
        Set<String> labels = metrics().stream()
                .filter(metric -> !metric.type().isTime() || baseline.hasTimeByMethod())
                .map(MetricId::label)
                .collect(Collectors.toSet());
        Map<MethodKey, Counts> shared = new TreeMap<>(methods);
        shared.replaceAll((_, counts) -> counts.retaining(labels));
        return shared;
    }
}
