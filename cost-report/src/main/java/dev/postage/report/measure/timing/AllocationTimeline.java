package dev.postage.report.measure.timing;

import dev.postage.report.measure.recording.Recording;
import dev.postage.report.measure.recording.ThreadAllocationEvent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How many bytes the working threads had allocated at each point of a run, according to the JVM.
 *
 * @param readings one or more, in chronological order, 20 ms apart
 */
record AllocationTimeline(List<Reading> readings) {

    private static final int SMALLEST_OBJECT = 16;

    /**
     * One reading.
     *
     * @param timeNs nanoseconds since 1970
     * @param bytes of all these threads since they began
     */
    record Reading(long timeNs, long bytes) {}

    AllocationTimeline {
        readings = List.copyOf(readings);
    }

    /**
     * Reads the timeline of a recording; empty if its JVM ended before the first reading.
     *
     * @throws RecordingException if the recording is damaged
     * @throws IOException if it cannot be read
     */
    static Optional<AllocationTimeline> of(Recording recording, SampledThreads threads) throws IOException {
        List<ThreadReading> found = new ArrayList<>();
        recording.forEach((reader, event) -> {
            if (event instanceof ThreadAllocationEvent) {
                boolean works = threads.include(reader, event.tid);
                found.add(new ThreadReading(reader.eventTimeToNanos(event.time), event.tid, works ? event.value() : 0));
            }
        });
        return found.isEmpty() ? Optional.empty() : Optional.of(added(found));
    }

    /**
     * One reading of one thread.
     *
     * @param bytes since it started; 0 for a thread that is not selected
     */
    record ThreadReading(long timeNs, int thread, long bytes) {}

    /**
     * Sums the threads at each point in time. The file has the events in the order of its buffers, so they are sorted
     * first.
     */
    static AllocationTimeline added(List<ThreadReading> found) {
        List<Reading> readings = new ArrayList<>();
        Map<Integer, Long> byThread = new HashMap<>();
        long sum = 0;
        for (ThreadReading one : found.stream()
                .sorted(Comparator.comparingLong(ThreadReading::timeNs))
                .toList()) {
            Long before = byThread.put(one.thread(), one.bytes());
            sum += one.bytes() - (before == null ? 0 : before);
            readings.add(new Reading(one.timeNs(), sum));
        }
        return new AllocationTimeline(readings);
    }

    long bytes() {
        return last().bytes();
    }

    /** The time between the first and the last reading, in nanoseconds. */
    long lastedNs() {
        return last().timeNs() - readings.getFirst().timeNs();
    }

    long endNs() {
        return last().timeNs();
    }

    private Reading last() {
        return readings.getLast();
    }

    /**
     * The time at which this run had done the work of a shorter one. That is when it had allocated as much, which does
     * not depend on the machine's load. If messages allocate almost nothing, it is when it had run as long.
     *
     * @param more how many more messages this run handled
     */
    long doneNs(AllocationTimeline shorter, long more) {
        boolean messagesAllocate = bytes() - shorter.bytes() >= more * SMALLEST_OBJECT;
        if (!messagesAllocate) {
            return readings.getFirst().timeNs() + Math.min(shorter.lastedNs(), lastedNs());
        }
        return readings.stream()
                .filter(reading -> reading.bytes() >= shorter.bytes())
                .findFirst()
                .orElseThrow()
                .timeNs();
    }
}
