package dev.postage.report.verdict;

import dev.postage.report.cost.Metric;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Finds the methods that grew most. */
final class MethodGrowths {
    private MethodGrowths() {}

    /** At most five, taken in turn from the top of each metric's ranking, so that every metric names its culprit. */
    static List<MethodGrowth> most(Map<MethodKey, Counts> before, Map<MethodKey, Counts> now, List<Metric> metrics) {
        return Rankings.most(all(before, now), MethodGrowth::more, metrics);
    }

    /** The same of some methods, by all metrics: who has the JDK allocate more grows in instructions alone. */
    static List<MethodGrowth> mostOf(
            Predicate<MethodKey> chosen, Map<MethodKey, Counts> before, Map<MethodKey, Counts> now) {
        List<MethodGrowth> some = all(before, now).stream()
                .filter(growth -> chosen.test(growth.method()))
                .toList();
        return Rankings.most(some, MethodGrowth::more, List.of(Metric.values()));
    }

    /** The same of methods that changed in either direction. */
    static List<MethodGrowth> moved(Map<MethodKey, Counts> before, Map<MethodKey, Counts> now, List<Metric> metrics) {
        return Rankings.moved(all(before, now), MethodGrowth::more, metrics);
    }

    /** Those that changed most by each metric, in either direction, the largest change of the first metric first. */
    static List<MethodGrowth> changed(Map<MethodKey, Counts> before, Map<MethodKey, Counts> now, int most) {
        List<MethodGrowth> all = all(before, now);
        Set<MethodGrowth> changed = new LinkedHashSet<>();
        for (Metric metric : Metric.values()) {
            all.stream()
                    .filter(growth -> metric.of(growth.more()) != 0)
                    .sorted(Comparator.comparingLong((MethodGrowth growth) -> Math.abs(metric.of(growth.more())))
                            .reversed())
                    .limit(most)
                    .forEach(changed::add);
        }
        return List.copyOf(changed);
    }

    private static List<MethodGrowth> all(Map<MethodKey, Counts> before, Map<MethodKey, Counts> now) {
        Map<MethodKey, MethodKey> renamed = Renames.between(before, now);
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
}
