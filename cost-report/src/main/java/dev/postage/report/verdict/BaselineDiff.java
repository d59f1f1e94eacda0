package dev.postage.report.verdict;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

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

    /** The metrics that moved by more than their spread, in one direction: -1 for less than before, 1 for more. */
    List<MetricId> moved(int sign) {
        Recorded now = Recorded.of(cost);
        return metrics().stream()
                .filter(metric -> baseline.movedTo(now, Measure.steady(metric)) == sign)
                .toList();
    }

    /** Whether any metric moved by more than its spread. */
    boolean moved() {
        return !moved(1).isEmpty() || !moved(-1).isEmpty();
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
        return TypeDiff.all(baseline.types(), baseline.typesLikeThese(cost.types()));
    }

    private Map<MethodKey, Counts> shared(Map<MethodKey, Counts> methods) {
        List<String> labels = metrics().stream().map(MetricId::label).toList();
        Map<MethodKey, Counts> shared = new TreeMap<>(methods);
        shared.replaceAll((method, counts) -> counts.retaining(labels));
        return shared;
    }
}
