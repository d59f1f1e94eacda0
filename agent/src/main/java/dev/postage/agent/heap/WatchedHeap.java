package dev.postage.agent.heap;

import dev.postage.agent.counts.PeakMemory;
import dev.postage.agent.library.ClassPrefixes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Finds the peak of one message, by full collections at fixed points in its allocation. Only the objects that it has
 * allocated count. Not thread-safe; every method may throw an {@link UnsupportedOperationException} with the reason.
 */
final class WatchedHeap {
    /** The peak's resolution is the message's allocation divided by this number of collections. */
    private static final int COLLECTIONS = 64;

    /** About this many allocations have their stack read. */
    private static final int SAMPLES = 2_048;

    /** A collection is forced after allocating the heap size divided by this, before the JVM starts its own. */
    private static final int HEAP_DIVISOR = 16;

    private static final StackTraceElement NO_LINE = new StackTraceElement("", "", "", 0);

    private final long expected;
    private final ClassPrefixes own;
    private final long mostUncollected = Runtime.getRuntime().maxMemory() / HEAP_DIVISOR;

    /** Equal steps could fall on the same allocation of every row. */
    private final SplittableRandom random = new SplittableRandom(0);

    private final HeapMarkers markers;

    private long allocated;
    private long peak;
    private Map<StackTraceElement, Long> lines = Map.of();

    /** What would be alive if nothing had died since the last collection, and the most that this has been. */
    private long bound;

    private long highestBound;

    /** @param expected about how many bytes the message will allocate */
    WatchedHeap(long expected, ClassPrefixes own) {
        this.expected = expected;
        this.own = own;
        // loads the classes that reading a stack needs, while no other thread can be waiting for this one
        var unused = ownLine();
        markers = new HeapMarkers();
        markers.resume();
    }

    /** The program may have allocated. */
    void check() {
        long bytes = advance();
        long total = Math.max(expected, allocated);
        long interval = total / SAMPLES + 1;
        boolean sampled = bytes > 0 && random.nextLong(interval) < bytes;
        boolean collects = bound > peak + total / COLLECTIONS || markers.uncollected() > mostUncollected;
        if (sampled || collects) {
            markers.pause();
            if (sampled) {
                markers.sample(ownLine(), Math.max(1, (double) interval / bytes));
            }
            if (collects) {
                collect();
            }
            markers.resume();
        }
    }

    private long advance() {
        long bytes = markers.advance();
        // the latest allocation is either measured at once, or is part of the bound next time
        highestBound = Math.max(highestBound, bound);
        allocated += bytes;
        bound += bytes;
        return bytes;
    }

    private void collect() {
        bound = markers.collect();
        if (bound > peak) {
            peak = bound;
            lines = markers.liveByLine();
        }
    }

    /** The method that has just been entered has no line yet, and has not made the allocation. */
    private StackTraceElement ownLine() {
        for (StackTraceElement frame : new Throwable().getStackTrace()) {
            if (frame.getLineNumber() > 0
                    && frame.getFileName() != null
                    && own.contains(frame.getClassName().replace('.', '/'))
                    && !frame.getClassName().startsWith("dev.postage.agent.heap.")) {
                return frame;
            }
        }
        return NO_LINE;
    }

    /** The message has ended. */
    void end() {
        advance();
        markers.pause();
        collect();
    }

    /** The result after {@link #end}. */
    PeakMemory result() {
        List<PeakMemory.Line> found = new ArrayList<>();
        for (Map.Entry<StackTraceElement, Long> line : lines.entrySet()) {
            StackTraceElement frame = line.getKey();
            found.add(new PeakMemory.Line(
                    frame.getClassName(),
                    frame.getMethodName(),
                    frame.getFileName(),
                    frame.getLineNumber(),
                    line.getValue()));
        }
        return new PeakMemory(
                "", peak, Math.max(0, highestBound - peak), allocated, found, new PeakMemory.Message(0, 0));
    }
}
