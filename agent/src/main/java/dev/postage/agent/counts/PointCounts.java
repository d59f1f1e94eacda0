package dev.postage.agent.counts;

import java.util.List;

/**
 * What one delivery point cost with all that it called on its thread. Its first run holds what is done only once, such as
 * loading classes, so that it is kept apart.
 *
 * @param className binary name of the class whose object ran it, which may have inherited a test; else that of the method
 * @param method the delivery point
 * @param runs how often it has ended, from 1
 * @param thrown how many of these runs an exception has ended
 * @param first the first run to end
 * @param later the sum over all other runs
 * @param lowest the lowest of each number among these
 * @param highest the highest of each number among these
 * @param sourceName its name in the source code; not the method's for Spock, Kotest and mangled Kotlin functions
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
    /** One whose source name is the name of its method. */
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

    /**
     * What was counted.
     *
     * @param instructions bytecode instructions
     * @param blocks objects and arrays
     * @param bytes their size
     * @param extra the extra metrics that are not zero, sorted by metric
     */
    public record Cost(long instructions, long blocks, long bytes, List<MetricCount> extra) {
        public Cost {
            extra = List.copyOf(extra);
        }

        /** A cost without extra metrics. */
        public Cost(long instructions, long blocks, long bytes) {
            this(instructions, blocks, bytes, List.of());
        }
    }
}
