package dev.postage.report.points;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What delivery points cost at an earlier time.
 *
 * @param conditions what the numbers depended on
 * @param costs by method and whether of first runs
 */
public record PointBaseline(Fingerprint conditions, SortedMap<Runs, Recorded> costs) {

    public PointBaseline {
        costs = Collections.unmodifiableSortedMap(new TreeMap<>(costs));
    }

    /**
     * Some runs of a delivery point.
     *
     * @param method its class, name and descriptor in one word
     * @param later whether they are those behind the first in each JVM
     */
    public record Runs(String method, boolean later) implements Comparable<Runs> {
        @Override
        public int compareTo(Runs other) {
            int byMethod = method.compareTo(other.method);
            return byMethod == 0 ? Boolean.compare(later, other.later) : byMethod;
        }

        private static String word(PointCost point) {
            return point.name() + point.method().descriptor();
        }
    }

    /**
     * What they cost.
     *
     * @param runs how many, at least 1
     * @param total over all of them
     */
    public record Recorded(long runs, Counts total) {
        Amount each(Metric metric) {
            return new Amount(metric.of(total), runs);
        }
    }

    /** What is to be recorded. */
    public static PointBaseline of(CountedPoints counted) {
        TreeMap<Runs, Recorded> costs = new TreeMap<>();
        for (PointCost point : counted.points()) {
            String method = Runs.word(point);
            costs.put(new Runs(method, false), recorded(point.first()));
            if (!point.later().none()) {
                costs.put(new Runs(method, true), recorded(point.later()));
            }
        }
        return new PointBaseline(counted.conditions(), costs);
    }

    /** These costs, and those of an earlier baseline of the same conditions that did not run now: a part of the tests may have. */
    public PointBaseline keeping(PointBaseline earlier) {
        if (!earlier.conditions().differencesTo(conditions).isEmpty()) {
            return this;
        }
        TreeMap<Runs, Recorded> all = new TreeMap<>(earlier.costs());
        Set<String> present = costs.keySet().stream().map(Runs::method).collect(Collectors.toSet());
        all.keySet().removeIf(runs -> present.contains(runs.method()));
        all.putAll(costs);
        return new PointBaseline(conditions, all);
    }

    private static Recorded recorded(RunCosts runs) {
        return new Recorded(runs.runs(), runs.total());
    }

    /**
     * What a run cost then; empty where there was none of the kind.
     *
     * @param later whether later runs are meant and not first ones
     */
    public Optional<Amount> before(PointCost point, boolean later, Metric metric) {
        return point.names().stream()
                .map(name -> costs.get(new Runs(name + point.method().descriptor(), later)))
                .filter(Objects::nonNull)
                .findFirst()
                .map(recorded -> recorded.each(metric));
    }
}
