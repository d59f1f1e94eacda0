package dev.postage.agent.heap;

import dev.postage.agent.boot.PostageLayout;
import java.util.HashMap;
import java.util.Map;

/**
 * Divides the heap into stretches, by allocating a mark between them. Without thread-local buffers, the serial
 * collector places each object right after the one before, and a full collection closes the gaps without changing that
 * order. The distance between two marks is therefore what was allocated between them and is still alive.
 *
 * <p>The program and the agent take turns. Not thread-safe.
 */
final class HeapMarks {
    private static final String NOT_COMPACTED = "The JVM does not compact its heap on request. Remove the program's"
            + " options for the garbage collector, such as -XX:+UseG1GC or -XX:+DisableExplicitGC.";
    private static final String TOO_SMALL =
            "The heap is too small to keep a message's objects in their order. Give the program a larger -Xmx.";

    private final Addresses addresses = new Addresses();
    private final Housekeeping housekeeping = new Housekeeping();
    private final long markBytes;
    private final long bytesPerUnit;

    /** The marks that are kept, in their order. */
    private final Mark first;

    private Mark lastKept;

    /** The latest two marks, which enclose the latest stretch. */
    private Mark previous;

    private Mark latest;
    private long latestAddress;

    /** The address at which the program began to allocate after the last collection. */
    private long start;

    /** The start of a stretch. */
    private static final class Mark {
        Mark next;
        boolean ofAgent;

        /** Null unless the stretch is a sample. */
        StackTraceElement line;

        /** How many of the program's bytes a sample stands for, for each of its own. */
        double weight;
    }

    /** Begins with the agent's turn. */
    HeapMarks() {
        markBytes = PostageLayout.size(new Mark());
        housekeeping.collectAndWait();
        // addresses may be compressed. Another thread can come between two marks, but hardly every time
        long units = Long.MAX_VALUE;
        for (int i = 0; i < 10; i++) {
            Mark one = new Mark();
            one.next = new Mark();
            units = Math.min(units, Math.abs(addresses.of(one.next) - addresses.of(one)));
        }
        bytesPerUnit = markBytes / units;
        first = new Mark();
        first.ofAgent = true;
        lastKept = first;
        start = addresses.of(first);
    }

    /** Ends the agent's turn. */
    void resume() {
        latest = new Mark();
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
        latest = new Mark();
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

    /** In the agent's turn, makes the stretch before it a sample. */
    void sample(StackTraceElement line, double weight) {
        previous.line = line;
        previous.weight = weight;
    }

    private void keep(Mark mark) {
        if (mark != lastKept) {
            lastKept.next = mark;
            lastKept = mark;
        }
    }

    /** The bytes that anybody has allocated since the last collection. */
    long uncollected() {
        return (latestAddress - start) * bytesPerUnit;
    }

    /**
     * In the agent's turn, collects garbage and returns the program's live bytes.
     *
     * @throws UnsupportedOperationException if the marks show that the collector does not work as this class assumes
     */
    long collect() {
        Mark beforeGarbage = new Mark();
        beforeGarbage.next = new Mark();
        beforeGarbage.next = new Mark();
        housekeeping.collectAndWait();
        if (between(beforeGarbage, beforeGarbage.next) != 0) {
            throw new UnsupportedOperationException(NOT_COMPACTED);
        }
        long live = 0;
        for (Mark mark = first; mark.next != null; mark = mark.next) {
            long bytes = between(mark, mark.next);
            if (bytes < 0) {
                throw new UnsupportedOperationException(TOO_SMALL);
            }
            live += mark.ofAgent ? 0 : bytes;
        }
        start = addresses.of(new Mark());
        return live;
    }

    /** After a collection, estimates the live bytes by line. */
    Map<StackTraceElement, Long> liveByLine() {
        Map<StackTraceElement, Long> lines = new HashMap<>();
        for (Mark mark = first; mark.next != null; mark = mark.next) {
            long bytes = Math.round(mark.weight * between(mark, mark.next));
            if (bytes > 0) {
                lines.put(mark.line, lines.getOrDefault(mark.line, 0L) + bytes);
            }
        }
        return lines;
    }

    private long between(Mark one, Mark next) {
        return (addresses.of(next) - addresses.of(one)) * bytesPerUnit - markBytes;
    }
}
