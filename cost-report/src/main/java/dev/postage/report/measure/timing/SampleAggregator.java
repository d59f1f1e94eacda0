package dev.postage.report.measure.timing;

import dev.postage.report.measure.recording.Recording;
import dev.postage.report.measure.recording.StackFrames;
import dev.postage.report.runs.CallTreeBuilder;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.io.IOException;
import java.util.List;
import one.jfr.JfrReader;
import one.jfr.event.AllocationSample;
import one.jfr.event.ContendedLock;
import one.jfr.event.Event;

/** Adds up the samples of one or more recordings by call path. */
final class SampleAggregator {
    private final ProfiledEvent event;
    private final SampledThreads threads;
    private final CallTreeBuilder tree = new CallTreeBuilder();
    private long shown;
    private long others;

    SampleAggregator(ProfiledEvent event, SampledThreads threads) {
        this.event = event;
        this.threads = threads;
    }

    /**
     * Adds the samples of a recording.
     *
     * @param fromNs earlier samples are skipped; in nanoseconds since 1970
     * @throws RecordingException if the recording is damaged
     * @throws IOException if it cannot be read
     */
    void add(Recording recording, long fromNs) throws IOException {
        recording.forEach((reader, sample) -> {
            if (event.type().isInstance(sample) && reader.eventTimeToNanos(sample.time) >= fromNs) {
                add(reader, sample);
            }
        });
    }

    private void add(JfrReader reader, Event sample) {
        List<MethodKey> path = StackFrames.path(reader, sample.stackTraceId);
        // compiler and collector threads run no Java methods
        if (!threads.include(reader, sample.tid) || path.stream().noneMatch(StackFrames::isJava)) {
            others += sample.samples();
            return;
        }
        int call = -1;
        for (MethodKey method : path) {
            call = tree.call(call, method);
        }
        if (sample instanceof AllocationSample allocation) {
            call = tree.call(call, StackFrames.allocated(reader, allocation.classId));
        }
        tree.add(call, counts(reader, sample));
        shown += sample.samples();
    }

    private static Counts counts(JfrReader reader, Event sample) {
        if (sample instanceof AllocationSample allocation) {
            return new Counts(0, allocation.samples(), allocation.value());
        }
        long amount = sample instanceof ContendedLock wait
                ? Math.round(wait.duration * reader.nanosPerTick)
                : sample.samples();
        return new Counts(amount, sample.samples(), 0);
    }

    SampledProfile.Samples samples() {
        return new SampledProfile.Samples(tree.build(), shown, others);
    }
}
