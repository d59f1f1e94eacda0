package dev.postage.agent.counts;

import java.util.List;

/**
 * What one thread counted in one method, excluding the methods it called.
 *
 * @param method index into {@link RawCounts#methods()}
 * @param instructions bytecode instructions executed
 * @param blocks objects and arrays allocated
 * @param bytes their size in this JVM's object layout
 * @param extra the extra metrics that are not zero, sorted by metric
 */
public record MethodCounts(int method, long instructions, long blocks, long bytes, List<MetricCount> extra) {
    public MethodCounts {
        extra = List.copyOf(extra);
    }

    /** Counts without extra metrics. */
    public MethodCounts(int method, long instructions, long blocks, long bytes) {
        this(method, instructions, blocks, bytes, List.of());
    }
}
