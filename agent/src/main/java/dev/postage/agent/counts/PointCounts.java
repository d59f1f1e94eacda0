package dev.postage.agent.counts;

import java.util.List;

/**
 * The cost of one test, listener or endpoint, including everything it called on its thread. The first run is kept
 * separately, because it includes one-time work such as class loading.
 *
 * @param className binary name of the receiver's class, which may have inherited the test; otherwise of the declaring
 *     class
 * @param method the method of the test, listener or endpoint
 * @param runs how many runs have ended, at least 1
 * @param thrown how many of them ended with an exception
 * @param first the cost of the run that ended first
 * @param later the total of all later runs
 * @param lowest the minimum of each metric over the later runs
 * @param highest the maximum of each metric over the later runs
 * @param sourceName the name in the source code, which differs from the method's for Spock, Kotest and some Kotlin
 *     functions
 */
public record PointCounts(
        String className,
        MethodName method,
        long runs,
        long thrown,
        Cost first,
        Cost later,
        Cost lowest,
        Cost highest,
        String sourceName) {
    /** A test whose source name is the name of its method. */
    public PointCounts(
            String className,
            MethodName method,
            long runs,
            long thrown,
            Cost first,
            Cost later,
            Cost lowest,
            Cost highest) {
        this(className, method, runs, thrown, first, later, lowest, highest, method.name());
    }

    PointCounts named(String name) {
        return new PointCounts(className, method, runs, thrown, first, later, lowest, highest, name);
    }

    PointCounts withItems(List<ItemCount> ofFirst, List<ItemCount> ofLater) {
        return new PointCounts(
                className, method, runs, thrown, first.with(ofFirst), later.with(ofLater), lowest, highest, sourceName);
    }

    /**
     * What was counted.
     *
     * @param instructions bytecode instructions
     * @param blocks objects and arrays
     * @param bytes their size
     * @param extra the extra metrics that are not zero, sorted by metric
     * @param items the SQL statements; the lowest and the highest cost have none
     */
    public record Cost(long instructions, long blocks, long bytes, List<MetricCount> extra, List<ItemCount> items) {
        public Cost {
            extra = List.copyOf(extra);
            items = List.copyOf(items);
        }

        /** A cost without items. */
        public Cost(long instructions, long blocks, long bytes, List<MetricCount> extra) {
            this(instructions, blocks, bytes, extra, List.of());
        }

        /** A cost without extra metrics. */
        public Cost(long instructions, long blocks, long bytes) {
            this(instructions, blocks, bytes, List.of());
        }

        /** This cost with other items. */
        public Cost with(List<ItemCount> otherItems) {
            return new Cost(instructions, blocks, bytes, extra, otherItems);
        }
    }
}
