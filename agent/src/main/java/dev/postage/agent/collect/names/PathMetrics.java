package dev.postage.agent.collect.names;

import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PathCounts;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The extra metrics of one call tree. Few paths have any, so they are kept beside the tree instead of in its nodes. */
final class PathMetrics {
    private final int metrics;

    /** By the path's index in the counts file, then by mark and by metric. */
    private final Map<Integer, long[][]> paths = new TreeMap<>();

    PathMetrics(int metrics) {
        this.metrics = metrics;
    }

    void add(int path, int mark, List<MetricCount> counts) {
        for (int i = 0; i < counts.size(); i++) {
            of(path)[mark][counts.get(i).metric()] += counts.get(i).value();
        }
    }

    /** Does for extra metrics what {@link PathCountsBuilder} does for the standard ones when only deliveries are wanted. */
    void subtractFromRest(int restPath) {
        long[][] rest = of(restPath);
        for (long[][] path : paths.values()) {
            for (int metric = 0; metric < metrics && path != rest; metric++) {
                path[PathCountsBuilder.EXIT][metric] = path[PathCountsBuilder.LAST][metric];
                subtract(rest[PathCountsBuilder.FIRST], path[PathCountsBuilder.FIRST], metric);
                subtract(rest[PathCountsBuilder.LAST], path[PathCountsBuilder.FIRST], metric);
                subtract(rest[PathCountsBuilder.EXIT], path[PathCountsBuilder.EXIT], metric);
            }
        }
    }

    private static void subtract(long[] from, long[] values, int metric) {
        from[metric] = Math.max(0, from[metric] - values[metric]);
    }

    private long[][] of(int path) {
        long[][] values = paths.get(path);
        if (values == null) {
            values = new long[PathCounts.MARKS][metrics];
            paths.put(path, values);
        }
        return values;
    }

    /** The counts as {@link PathCounts} takes them. */
    Map<Integer, List<MetricCount>> counts() {
        Map<Integer, List<MetricCount>> counts = new TreeMap<>();
        for (Map.Entry<Integer, long[][]> path : paths.entrySet()) {
            for (int mark = 0; mark < PathCounts.MARKS; mark++) {
                List<MetricCount> values = MetricCount.nonZero(path.getValue()[mark], 0);
                if (!values.isEmpty()) {
                    counts.put(PathCounts.MARKS * path.getKey() + mark, values);
                }
            }
        }
        return counts;
    }
}
