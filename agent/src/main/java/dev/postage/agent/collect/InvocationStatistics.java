package dev.postage.agent.collect;

import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;

/** What the runs of one delivery point have cost so far. Safe for use by several threads. */
final class InvocationStatistics {
    private final String className;
    private final String sourceName;
    private MethodName method;
    private long runs;
    private long thrown;
    private long[] first = new long[CounterTotals.NUMBERS];
    private final long[] later = new long[CounterTotals.NUMBERS];
    private long[] lowest = new long[CounterTotals.NUMBERS];
    private long[] highest = new long[CounterTotals.NUMBERS];

    InvocationStatistics(String className, MethodName method, String sourceName) {
        this.sourceName = sourceName;
        this.className = className;
        this.method = method;
    }

    /** Sets the class of the lambda that is a Kotest test's body, which is known only once it runs. */
    synchronized void bodyIn(String lambdaClass) {
        method = new MethodName(lambdaClass, method.name(), method.descriptor());
    }

    /**
     * Adds a run.
     *
     * @param cost instructions, blocks and bytes; not copied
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
        return new PointCounts.Cost(numbers[0], numbers[1], numbers[2]);
    }
}
