package dev.postage.report.profile;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How many bytes the working threads had allocated at each point of a run, according to the JVM.
 *
 * @param readings one or more, in chronological order, 20 ms apart
 */
record AllocationTimeline(List<Reading> readings) {

    /**
     * One look.
     *
     * @param timeNs nanoseconds since 1970
     * @param bytes of all these threads since they began
     */
    record Reading(long timeNs, long bytes) {}

    AllocationTimeline {
        readings = List.copyOf(readings);
    }

    /**
     * Reads them.
     *
     * @throws RecordingException when it is no whole recording, or holds no such counts
     * @throws IOException when it cannot be read
     */
    static AllocationTimeline of(Recording recording, SampledThreads threads) throws IOException {
        List<OfThread> found = new ArrayList<>();
        recording.forEach((reader, event) -> {
            if (event instanceof ThreadAllocationEvent) {
                boolean works = threads.include(reader, event.tid);
                found.add(new OfThread(reader.eventTimeToNanos(event.time), event.tid, works ? event.value() : 0));
            }
        });
        if (found.isEmpty()) {
            throw new RecordingException(recording.file(), 0, "no bytes of threads");
        }
        return added(found);
    }

    /**
     * What was read of one thread.
     *
     * @param bytes since it began; 0 for one that does not do the work
     */
    record OfThread(long timeNs, int thread, long bytes) {}

    /** Adds up what all threads had allocated at each time; events stand in the file in the order of buffers. */
    static AllocationTimeline added(List<OfThread> found) {
        List<Reading> readings = new ArrayList<>();
        Map<Integer, Long> byThread = new HashMap<>();
        long sum = 0;
        for (OfThread one : found.stream()
                .sorted(Comparator.comparingLong(OfThread::timeNs))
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

    /** How long the run was looked at, in nanoseconds. */
    long lastedNs() {
        return last().timeNs() - readings.get(0).timeNs();
    }

    long endNs() {
        return last().timeNs();
    }

    private Reading last() {
        return readings.get(readings.size() - 1);
    }

    /**
     * When this run had done what a shorter one did in all: when as much was allocated, which does not hang on how busy the
     * machine is; where messages allocate next to nothing, when it had run as long.
     *
     * @param more how many messages it handled more
     */
    long doneNs(AllocationTimeline shorter, long more) {
        boolean tells = bytes() - shorter.bytes() >= more * SMALLEST_OBJECT;
        return tells
                ? readings.stream()
                        .filter(reading -> reading.bytes() >= shorter.bytes())
                        .findFirst()
                        .orElseThrow()
                        .timeNs()
                : readings.get(0).timeNs() + Math.min(shorter.lastedNs(), lastedNs());
    }

    private static final int SMALLEST_OBJECT = 16;
}
