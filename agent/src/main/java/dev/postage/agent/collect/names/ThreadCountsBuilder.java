package dev.postage.agent.collect.names;

import dev.postage.agent.collect.snapshot.ThreadSnapshot;
import dev.postage.agent.collect.totals.CounterTotals;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.agent.counts.TypeCounts;
import java.util.Arrays;
import java.util.List;

/**
 * Adds up one thread's counts by method, type and item. It uses flat arrays, because the JDK's collections are instrumented and
 * slow, and a large program has some 50,000 methods in each snapshot.
 */
final class ThreadCountsBuilder {
    private static final int METHOD_ROW = CounterTotals.STANDARD;
    private static final int TYPE_ROW = 2;
    private static final List<MetricCount> NO_EXTRA = List.of();

    private final int metrics;

    /** Instructions, objects and bytes of each method. */
    private long[] methods = {};

    /** The extra metrics of each method; null for the many that have none. */
    private long[][] extra = {};

    /** Objects and bytes of each type. */
    private long[] types = {};

    /** By the numbers of an {@link ItemTable}. */
    private long[] items = {};

    /** @param metrics how many extra metrics there are */
    ThreadCountsBuilder(int metrics) {
        this.metrics = metrics;
    }

    void executed(int method, long instructions) {
        makeRoom(method);
        methods[METHOD_ROW * method] += instructions;
    }

    void counted(int method, int metric, long value) {
        makeRoom(method);
        if (extra[method] == null) {
            extra[method] = new long[metrics];
        }
        extra[method][metric] += value;
    }

    void itemized(int item, long value) {
        if (item >= items.length) {
            items = Arrays.copyOf(items, 2 * item + 1);
        }
        items[item] += value;
    }

    void madeBy(int method, long blocks, long bytes) {
        makeRoom(method);
        methods[METHOD_ROW * method + 1] += blocks;
        methods[METHOD_ROW * method + 2] += bytes;
    }

    void madeOf(int type, long blocks, long bytes) {
        if (TYPE_ROW * type >= types.length) {
            types = Arrays.copyOf(types, TYPE_ROW * (2 * type + 1));
        }
        types[TYPE_ROW * type] += blocks;
        types[TYPE_ROW * type + 1] += bytes;
    }

    private void makeRoom(int method) {
        if (method >= extra.length) {
            extra = Arrays.copyOf(extra, 2 * method + 1);
            methods = Arrays.copyOf(methods, METHOD_ROW * extra.length);
        }
    }

    ThreadCounts counts(ThreadSnapshot thread, ItemTable names) {
        long[] total = new long[METHOD_ROW];
        List<MethodCounts> byMethod = methodCounts(total);
        long vm = thread.allocated == ThreadCounts.VM_BYTES_UNKNOWN
                ? ThreadCounts.VM_BYTES_UNKNOWN
                : thread.allocated - total[2];
        return new ThreadCounts(
                thread.name, total[0], total[1], total[2], vm, byMethod, typeCounts(), names.counts(items));
    }

    /** @param total receives the sums of instructions, objects and bytes */
    private List<MethodCounts> methodCounts(long[] total) {
        MethodCounts[] counts = new MethodCounts[extra.length];
        int size = 0;
        for (int i = 0, row = 0; i < extra.length; i++, row += METHOD_ROW) {
            if (methods[row] != 0 || methods[row + 1] != 0 || extra[i] != null) {
                List<MetricCount> more = extra[i] == null ? NO_EXTRA : MetricCount.nonZero(extra[i], 0);
                counts[size++] = new MethodCounts(i, methods[row], methods[row + 1], methods[row + 2], more);
                total[0] += methods[row];
                total[1] += methods[row + 1];
                total[2] += methods[row + 2];
            }
        }
        return Arrays.asList(Arrays.copyOf(counts, size));
    }

    private List<TypeCounts> typeCounts() {
        TypeCounts[] counts = new TypeCounts[types.length / TYPE_ROW];
        int size = 0;
        for (int i = 0; i < counts.length; i++) {
            if (types[TYPE_ROW * i] != 0) {
                counts[size++] = new TypeCounts(i, types[TYPE_ROW * i], types[TYPE_ROW * i + 1]);
            }
        }
        return Arrays.asList(Arrays.copyOf(counts, size));
    }
}
