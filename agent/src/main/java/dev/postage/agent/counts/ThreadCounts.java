package dev.postage.agent.counts;

import java.util.List;

/**
 * One thread's counters at one mark. Several threads may have the same name; threads that ended stay listed.
 *
 * @param name the thread's name when it was last seen
 * @param instructions bytecode instructions, the sum over {@code methods}
 * @param blocks objects and arrays, the sum over {@code methods}
 * @param bytes their size, the sum over {@code methods}
 * @param vmBytes the bytes that {@code ThreadMXBean} reports for the thread since counting began, minus {@code bytes}
 *     and minus what the agent itself allocated on this thread; {@link #VM_BYTES_UNKNOWN} if the JVM does not track
 *     this
 * @param methods the non-zero counts per method, sorted by index
 * @param types the non-zero counts per allocated type, sorted by index
 * @param items the named parts of its extra metrics
 */
public record ThreadCounts(
        String name,
        long instructions,
        long blocks,
        long bytes,
        long vmBytes,
        List<MethodCounts> methods,
        List<TypeCounts> types,
        List<ItemCount> items) {

    /** Means that the JVM does not track the thread's allocations, as for virtual threads. */
    public static final long VM_BYTES_UNKNOWN = Long.MIN_VALUE;

    public ThreadCounts {
        methods = List.copyOf(methods);
        types = List.copyOf(types);
        items = List.copyOf(items);
    }

    /** The counters of a thread without items. */
    public ThreadCounts(
            String name,
            long instructions,
            long blocks,
            long bytes,
            long vmBytes,
            List<MethodCounts> methods,
            List<TypeCounts> types) {
        this(name, instructions, blocks, bytes, vmBytes, methods, types, List.of());
    }

    ThreadCounts with(List<MethodCounts> otherMethods, List<ItemCount> otherItems) {
        return new ThreadCounts(name, instructions, blocks, bytes, vmBytes, otherMethods, types, otherItems);
    }
}
