package dev.postage.agent.collect;

import dev.postage.agent.counts.ItemCount;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.agent.counts.TypeCounts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adds up one thread's counts by method and type. It uses arrays because the JDK's collections are instrumented and
 * slow.
 */
final class ThreadCountsBuilder {
    private final int width;

    /** For each method: instructions, objects, bytes and then the extra metrics; null if it counted nothing. */
    private long[][] methods = {};

    private long[][] types = {};

    /** For each extra metric, the counts of its items by name. */
    private final Map<Integer, Map<String, long[]>> items = new TreeMap<>();

    /** @param metrics how many extra metrics there are */
    ThreadCountsBuilder(int metrics) {
        this.width = CounterTotals.STANDARD + metrics;
    }

    void executed(int method, long instructions) {
        methods = with(methods, method);
        methods[method][0] += instructions;
    }

    void counted(int method, int metric, long value) {
        methods = with(methods, method);
        methods[method][CounterTotals.STANDARD + metric] += value;
    }

    void itemized(int metric, String item, long value) {
        if (!items.containsKey(metric)) {
            items.put(metric, new TreeMap<>());
        }
        Map<String, long[]> ofMetric = items.get(metric);
        if (!ofMetric.containsKey(item)) {
            ofMetric.put(item, new long[1]);
        }
        ofMetric.get(item)[0] += value;
    }

    void madeBy(int method, long blocks, long bytes) {
        methods = with(methods, method);
        add(methods[method], blocks, bytes);
    }

    void madeOf(int type, long blocks, long bytes) {
        types = with(types, type);
        add(types[type], blocks, bytes);
    }

    /** Returns the array, enlarged if necessary, with a row at the index. */
    private long[][] with(long[][] sums, int index) {
        long[][] all = index < sums.length ? sums : Arrays.copyOf(sums, 2 * index + 1);
        if (all[index] == null) {
            all[index] = new long[width];
        }
        return all;
    }

    private static void add(long[] sum, long blocks, long bytes) {
        sum[1] += blocks;
        sum[2] += bytes;
    }

    ThreadCounts counts(ThreadSnapshot thread) {
        long[] total = new long[3];
        List<MethodCounts> methodCounts = new ArrayList<>();
        for (int i = 0; i < methods.length; i++) {
            long[] sum = methods[i];
            if (sum != null) {
                methodCounts.add(
                        new MethodCounts(i, sum[0], sum[1], sum[2], MetricCount.nonZero(sum, CounterTotals.STANDARD)));
                total[0] += sum[0];
                add(total, sum[1], sum[2]);
            }
        }
        long vm = thread.allocated == ThreadCounts.VM_BYTES_UNKNOWN
                ? ThreadCounts.VM_BYTES_UNKNOWN
                : thread.allocated - total[2];
        return new ThreadCounts(
                thread.name, total[0], total[1], total[2], vm, methodCounts, typeCounts(), itemCounts());
    }

    private List<ItemCount> itemCounts() {
        List<ItemCount> counts = new ArrayList<>();
        for (Map.Entry<Integer, Map<String, long[]>> metric : items.entrySet()) {
            for (Map.Entry<String, long[]> item : metric.getValue().entrySet()) {
                counts.add(new ItemCount(metric.getKey(), item.getKey(), item.getValue()[0]));
            }
        }
        return counts;
    }

    private List<TypeCounts> typeCounts() {
        List<TypeCounts> counts = new ArrayList<>();
        for (int i = 0; i < types.length; i++) {
            if (types[i] != null) {
                counts.add(new TypeCounts(i, types[i][1], types[i][2]));
            }
        }
        return counts;
    }
}
