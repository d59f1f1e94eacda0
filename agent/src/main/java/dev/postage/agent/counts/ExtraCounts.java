package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The block that adds extra metrics to a snapshot, to call paths or to delivery points. It is a sparse table whose rows are
 * numbered as {@link CountsFormat} describes. A block of its own lets older readers skip it.
 */
final class ExtraCounts {
    /** The first run, the later ones, the lowest and the highest. */
    static final int COSTS_PER_TEST = 4;

    private ExtraCounts() {}

    /** The rows of a snapshot that have extra metrics, in order. */
    static Map<Integer, List<MetricCount>> of(Snapshot snapshot) {
        Map<Integer, List<MetricCount>> rows = new LinkedHashMap<>();
        int row = 0;
        for (ThreadCounts thread : snapshot.threads()) {
            // an array, because the JDK's iterators are instrumented and slow
            for (MethodCounts method : thread.methods().toArray(new MethodCounts[0])) {
                put(rows, row++, method.extra());
            }
        }
        return rows;
    }

    /** The rows of delivery points that have extra metrics, in order. */
    static Map<Integer, List<MetricCount>> of(List<PointCounts> tests) {
        Map<Integer, List<MetricCount>> rows = new TreeMap<>();
        int row = 0;
        for (PointCounts test : tests) {
            for (PointCounts.Cost cost : List.of(test.first(), test.later(), test.lowest(), test.highest())) {
                put(rows, row++, cost.extra());
            }
        }
        return rows;
    }

    private static void put(Map<Integer, List<MetricCount>> rows, int row, List<MetricCount> counts) {
        if (!counts.isEmpty()) {
            rows.put(row, counts);
        }
    }

    /**
     * Writes the payload.
     *
     * @throws IllegalArgumentException if a list is not sorted by metric, or has a value below 1 or an unknown metric
     */
    static void write(Map<Integer, List<MetricCount>> rows, int metrics, BlockOutput payload) {
        payload.number(rows.size());
        int previousRow = -1;
        for (Map.Entry<Integer, List<MetricCount>> row : rows.entrySet()) {
            previousRow = payload.step(previousRow, row.getKey());
            payload.number(row.getValue().size());
            int previousMetric = -1;
            for (MetricCount count : row.getValue()) {
                if (count.metric() >= metrics || count.value() == 0) {
                    throw new IllegalArgumentException("metric " + count.metric() + " with value " + count.value()
                            + " is invalid: the metric must be below " + metrics + " and the value at least 1");
                }
                previousMetric = payload.step(previousMetric, count.metric());
                payload.number(count.value());
            }
        }
    }

    /** Reads the payload for a table of the given size. */
    static Map<Integer, List<MetricCount>> read(BlockInput payload, int rowCount, int metrics)
            throws CountsFormatException {
        Map<Integer, List<MetricCount>> rows = new LinkedHashMap<>();
        int row = -1;
        for (int left = payload.count("rows of extra counts", 2); left > 0; left--) {
            row = payload.nextIndex(row, rowCount, "row", "the step to the next row");
            put(rows, row, readRow(payload, metrics));
        }
        return rows;
    }

    private static List<MetricCount> readRow(BlockInput payload, int metrics) throws CountsFormatException {
        List<MetricCount> counts = new ArrayList<>();
        int metric = -1;
        for (int left = payload.count("extra counts", 2); left > 0; left--) {
            metric = payload.nextIndex(metric, metrics, "metric", "the step to the next metric");
            int start = payload.position();
            long value = payload.number("an extra count");
            if (value == 0) {
                throw new CountsFormatException(start, "an extra count is 0 but must be at least 1");
            }
            counts.add(new MetricCount(metric, value));
        }
        return List.copyOf(counts);
    }

    static int rowCount(Snapshot snapshot) {
        int rows = 0;
        for (ThreadCounts thread : snapshot.threads()) {
            rows += thread.methods().size();
        }
        return rows;
    }

    static Snapshot addedTo(Snapshot snapshot, Map<Integer, List<MetricCount>> rows) {
        List<ThreadCounts> threads = new ArrayList<>();
        int row = 0;
        for (ThreadCounts thread : snapshot.threads()) {
            List<MethodCounts> methods = new ArrayList<>();
            for (MethodCounts method : thread.methods()) {
                List<MetricCount> extra = rows.get(row++);
                methods.add(
                        extra == null
                                ? method
                                : new MethodCounts(
                                        method.method(),
                                        method.instructions(),
                                        method.blocks(),
                                        method.bytes(),
                                        extra));
            }
            threads.add(thread.with(methods, thread.items()));
        }
        return new Snapshot(snapshot.mark(), threads, snapshot.handovers());
    }

    static List<PointCounts> addedTo(List<PointCounts> tests, Map<Integer, List<MetricCount>> rows) {
        List<PointCounts> result = new ArrayList<>();
        for (PointCounts test : tests) {
            int row = COSTS_PER_TEST * result.size();
            result.add(new PointCounts(
                    test.className(),
                    test.method(),
                    test.runs(),
                    test.thrown(),
                    addedTo(test.first(), rows, row),
                    addedTo(test.later(), rows, row + 1),
                    addedTo(test.lowest(), rows, row + 2),
                    addedTo(test.highest(), rows, row + 3),
                    test.sourceName()));
        }
        return result;
    }

    private static PointCounts.Cost addedTo(PointCounts.Cost cost, Map<Integer, List<MetricCount>> rows, int row) {
        return new PointCounts.Cost(
                cost.instructions(), cost.blocks(), cost.bytes(), rows.getOrDefault(row, List.of()), cost.items());
    }
}
