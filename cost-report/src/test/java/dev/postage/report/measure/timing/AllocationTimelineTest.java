package dev.postage.report.measure.timing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.measure.recording.Recording;
import dev.postage.report.measure.timing.AllocationTimeline.Reading;
import dev.postage.report.measure.timing.AllocationTimeline.ThreadReading;
import dev.postage.report.runs.ThreadFilter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AllocationTimelineTest {
    private static final AllocationTimeline SHORTER =
            new AllocationTimeline(List.of(new Reading(100, 10), new Reading(130, 5_000)));

    @Test
    void endsTheWarmUpWhenAsMuchWasAllocated() {
        AllocationTimeline longer = new AllocationTimeline(List.of(
                new Reading(1_000, 10),
                new Reading(1_050, 4_999),
                new Reading(1_070, 5_100),
                new Reading(1_200, 20_000)));
        assertThat(longer.doneNs(SHORTER, 100)).isEqualTo(1_070);
    }

    @Test
    void endsTheWarmUpByTimeIfMessagesAllocateNothing() {
        AllocationTimeline longer = new AllocationTimeline(
                List.of(new Reading(1_000, 10), new Reading(1_010, 5_000), new Reading(1_200, 5_010)));
        assertThat(longer.doneNs(SHORTER, 100)).isEqualTo(1_030);
    }

    @Test
    void theWarmUpNeverOutlastsTheRun() {
        AllocationTimeline quick = new AllocationTimeline(List.of(new Reading(1_000, 10), new Reading(1_010, 4_000)));
        assertThat(quick.doneNs(SHORTER, 100)).isEqualTo(1_010);
    }

    @Test
    void sumsThreadsChronologicallyRegardlessOfFileOrder() {
        AllocationTimeline added = AllocationTimeline.added(List.of(
                new ThreadReading(30, 1, 500),
                new ThreadReading(10, 1, 100),
                new ThreadReading(20, 2, 40),
                new ThreadReading(40, 2, 50)));
        assertThat(added.readings())
                .containsExactly(
                        new Reading(10, 100), new Reading(20, 140), new Reading(30, 540), new Reading(40, 550));
    }

    @Test
    void aRecordingWithoutAReadingHasNoTimeline(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("short.jfr");
        try (jdk.jfr.Recording recording = new jdk.jfr.Recording()) {
            recording.start();
            recording.dump(file);
        }

        assertThat(AllocationTimeline.of(Recording.read(file), new SampledThreads(ThreadFilter.standard())))
                .isEmpty();
    }
}
