package dev.postage.agent.collect;

import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PointCounts;

/**
 * The costs of one test or delivery point: its first invocation, and the total, minimum and maximum of the later ones.
 * Thread-safe.
 */
final class InvocationStatistics {
    private final String className;
    private final String sourceName;
    private MethodName method;
    private long runs;
    private long thrown;
    private long[] first;
    private final long[] later;
    private long[] lowest;
    private long[] highest;

    /** @param width how many numbers a cost has */
    InvocationStatistics(String className, MethodName method, String sourceName, int width) {
        this.first = new long[width];
        this.later = new long[width];
        this.lowest = new long[width];
        this.highest = new long[width];
        this.sourceName = sourceName;
        this.className = className;
        this.method = method;
    }

    int width() {
        return later.length;
    }

    /** Sets the class of the lambda that is a Kotest test's body, which is known only once it runs. */
    synchronized void bodyIn(String lambdaClass) {
        method = new MethodName(lambdaClass, method.name(), method.descriptor());
    }

    /**
     * Adds a run.
     *
     * @param cost as {@link CounterTotals} returns it; not copied
     * @param ended whether by an exception
     */
    synchronized void add(long[] cost, boolean ended) {
        runs++;
        thrown += ended ? 1 : 0;
        if (runs == 1) {
            first = cost;
            return;
        }
        if (runs == 2) {
            lowest = cost.clone();
            highest = cost.clone();
        }
        for (int i = 0; i < cost.length; i++) {
            later[i] += cost[i];
            lowest[i] = Math.min(lowest[i], cost[i]);
            highest[i] = Math.max(highest[i], cost[i]);
        }
    }

    synchronized PointCounts counts() {
        return new PointCounts(
                className, method, runs, thrown, cost(first), cost(later), cost(lowest), cost(highest), sourceName);
    }

    private static PointCounts.Cost cost(long[] numbers) {
        return new PointCounts.Cost(
                numbers[0], numbers[1], numbers[2], MetricCount.nonZero(numbers, CounterTotals.STANDARD));
    }
}
