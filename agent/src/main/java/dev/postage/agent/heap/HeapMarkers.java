package dev.postage.agent.heap;

import dev.postage.agent.boot.PostageLayout;
import java.util.HashMap;
import java.util.Map;

/**
 * Divides the heap into segments, by allocating a marker object between them. Without thread-local buffers, the serial
 * collector places each object right after the one before, and a full collection closes the gaps without changing that
 * order. The distance between two markers is therefore what was allocated between them and is still alive.
 *
 * <p>The program and the agent take turns. Not thread-safe.
 */
final class HeapMarkers {
    private static final String NOT_COMPACTED = "The JVM does not compact its heap on request. Remove the program's"
            + " options for the garbage collector, such as -XX:+UseG1GC or -XX:+DisableExplicitGC.";
    private static final String TOO_SMALL =
            "The heap is too small to keep a message's objects in their order. Give the program a larger -Xmx.";

    private final Addresses addresses = new Addresses();
    private final Housekeeping housekeeping = new Housekeeping();
    private final long markerBytes;
    private final long bytesPerUnit;

    /** The head of the linked list of retained markers, in allocation order. */
    private final Marker first;

    private Marker lastKept;

    /** The latest two markers, which enclose the latest segment. */
    private Marker previous;

    private Marker latest;
    private long latestAddress;

    /** The address at which the program began to allocate after the last collection. */
    private long start;

    /** The start of a segment. */
    private static final class Marker {
        Marker next;
        boolean ofAgent;

        /** The line that allocated the segment; null unless the segment is a sample. */
        StackTraceElement line;

        /** The number of the program's bytes that each byte of this sample represents. */
        double weight;
    }

    /** Begins with the agent's turn. */
    HeapMarkers() {
        markerBytes = PostageLayout.size(new Marker());
        housekeeping.collectAndWait();
        // addresses may be compressed. Take the minimum, because another thread may allocate between two markers
        long units = Long.MAX_VALUE;
        for (int i = 0; i < 10; i++) {
            Marker one = new Marker();
            one.next = new Marker();
            units = Math.min(units, Math.abs(addresses.of(one.next) - addresses.of(one)));
        }
        bytesPerUnit = markerBytes / units;
        first = new Marker();
        first.ofAgent = true;
        lastKept = first;
        start = addresses.of(first);
    }

    /** Ends the agent's turn. */
    void resume() {
        latest = new Marker();
        latestAddress = addresses.of(latest);
        keep(latest);
    }

    /**
     * Returns the bytes that the program has allocated since the last call, or since its turn began.
     *
     * @throws UnsupportedOperationException if the JVM has collected garbage by itself, which changes the order
     */
    long advance() {
        previous = latest;
        latest = new Marker();
        long bytes = between(previous, latest);
        if (addresses.of(previous) != latestAddress || bytes < 0) {
            throw new UnsupportedOperationException(TOO_SMALL);
        }
        latestAddress = addresses.of(latest);
        return bytes;
    }

    /** Begins the agent's turn, right after {@link #advance}. */
    void pause() {
        keep(previous);
        latest.ofAgent = true;
        keep(latest);
    }

    /** Marks the program's latest segment as a sample. Call this in the agent's turn. */
    void sample(StackTraceElement line, double weight) {
        previous.line = line;
        previous.weight = weight;
    }

    private void keep(Marker marker) {
        if (marker != lastKept) {
            lastKept.next = marker;
            lastKept = marker;
        }
    }

    /** The bytes that the program and the agent have allocated since the last collection. */
    long uncollected() {
        return (latestAddress - start) * bytesPerUnit;
    }

    /**
     * In the agent's turn, collects garbage and returns the program's live bytes.
     *
     * @throws UnsupportedOperationException if the markers show that the collector does not work as this class assumes
     */
    long collect() {
        Marker beforeGarbage = new Marker();
        beforeGarbage.next = new Marker();
        beforeGarbage.next = new Marker();
        housekeeping.collectAndWait();
        if (between(beforeGarbage, beforeGarbage.next) != 0) {
            throw new UnsupportedOperationException(NOT_COMPACTED);
        }
        long live = 0;
        for (Marker marker = first; marker.next != null; marker = marker.next) {
            long bytes = between(marker, marker.next);
            if (bytes < 0) {
                throw new UnsupportedOperationException(TOO_SMALL);
            }
            live += marker.ofAgent ? 0 : bytes;
        }
        start = addresses.of(new Marker());
        return live;
    }

    /** After a collection, estimates the live bytes by line. */
    Map<StackTraceElement, Long> liveByLine() {
        Map<StackTraceElement, Long> lines = new HashMap<>();
        for (Marker marker = first; marker.next != null; marker = marker.next) {
            long bytes = Math.round(marker.weight * between(marker, marker.next));
            if (bytes > 0) {
                lines.put(marker.line, lines.getOrDefault(marker.line, 0L) + bytes);
            }
        }
        return lines;
    }

    private long between(Marker one, Marker next) {
        return (addresses.of(next) - addresses.of(one)) * bytesPerUnit - markerBytes;
    }
}
