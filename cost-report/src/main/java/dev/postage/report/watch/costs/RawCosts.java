package dev.postage.report.watch.costs;

import dev.postage.agent.counts.ItemCount;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PointCounts.Cost;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Arithmetic on the costs of one JVM, whose snapshots all number their metrics alike. */
final class RawCosts {
    static final Cost ZERO = new Cost(0, 0, 0);

    private RawCosts() {}

    static Cost of(MethodCounts method) {
        return new Cost(method.instructions(), method.blocks(), method.bytes(), method.extra());
    }

    static Cost plus(Cost one, Cost other) {
        return combine(one, other, 1);
    }

    /**
     * Subtracts two costs. The result is clamped at zero, because the counters of running threads are not all read at
     * the same instant.
     */
    static Cost minus(Cost later, Cost earlier) {
        return combine(later, earlier, -1);
    }

    private static Cost combine(Cost one, Cost other, int sign) {
        return new Cost(
                Math.max(0, one.instructions() + sign * other.instructions()),
                Math.max(0, one.blocks() + sign * other.blocks()),
                Math.max(0, one.bytes() + sign * other.bytes()),
                other.extra().isEmpty() ? one.extra() : extra(one, other, sign),
                other.items().isEmpty() ? one.items() : items(one, other, sign));
    }

    private static List<MetricCount> extra(Cost one, Cost other, int sign) {
        Map<Integer, Long> sums = new TreeMap<>();
        one.extra().forEach(count -> sums.put(count.metric(), count.value()));
        other.extra().forEach(count -> sums.merge(count.metric(), sign * count.value(), Long::sum));
        return sums.entrySet().stream()
                .filter(sum -> sum.getValue() > 0)
                .map(sum -> new MetricCount(sum.getKey(), sum.getValue()))
                .toList();
    }

    private static List<ItemCount> items(Cost one, Cost other, int sign) {
        record Item(int metric, String name) {}
        Map<Item, Long> sums = new LinkedHashMap<>();
        one.items().forEach(count -> sums.merge(new Item(count.metric(), count.item()), count.value(), Long::sum));
        other.items()
                .forEach(count -> sums.merge(new Item(count.metric(), count.item()), sign * count.value(), Long::sum));
        return sums.entrySet().stream()
                .filter(sum -> sum.getValue() > 0)
                .map(sum -> new ItemCount(sum.getKey().metric(), sum.getKey().name(), sum.getValue()))
                .toList();
    }
}
