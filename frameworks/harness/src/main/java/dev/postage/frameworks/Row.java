package dev.postage.frameworks;

import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.sites.BuiltInMetric;

/** The requests of a row, their total units of {@link Work}, and the fewest and most units of any request but the first. */
public record Row(long requests, long units, long fewest, long most) {

    /** Two or more requests, each with exactly that many units. */
    public static Row each(long requests, long units) {
        return new Row(requests, requests * units, units, units);
    }

    /** Messages in two or more batches, each message with exactly that many units. The first batch counts as one request. */
    public static Row batched(long messages, long inFirstBatch, long units) {
        return new Row(messages - inFirstBatch + 1, messages * units, units, units);
    }

    static Row of(PointCounts test) {
        return new Row(
                test.runs(),
                unitsIn(test.first()) + unitsIn(test.later()),
                unitsIn(test.lowest()),
                unitsIn(test.highest()));
    }

    /** The units of work in a cost. */
    public static long unitsIn(PointCounts.Cost cost) {
        return cost.extra().stream()
                .filter(count -> count.metric() == BuiltInMetric.COUNT)
                .mapToLong(MetricCount::value)
                .sum();
    }
}
