package dev.postage.report.measure.timing;

import dev.postage.report.measure.recording.Recording;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.ThreadFilter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The samples of one kind in a user's JFR file, from all threads that ran Java code.
 *
 * @param tree as in {@link SampledProfile.Samples}
 */
public record RecordedSamples(ProfiledEvent event, CallTree tree) {

    /** Whether a file's content begins like a recording. */
    public static boolean areIn(byte[] content) {
        return content.length >= Integer.BYTES && ByteBuffer.wrap(content).getInt() == Recording.SIGNATURE;
    }

    /**
     * The samples of the first of these events that the recording has; empty if it has none of them.
     *
     * @param file its name in messages
     * @throws RecordingException if the recording is damaged
     */
    public static Optional<RecordedSamples> of(Path file, byte[] content, List<ProfiledEvent> events)
            throws IOException {
        for (ProfiledEvent event : events) {
            SampleAggregator aggregator =
                    new SampleAggregator(event, new SampledThreads(ThreadFilter.of(List.of("*"))));
            aggregator.add(new Recording(file, ByteBuffer.wrap(content)), Long.MIN_VALUE);
            SampledProfile.Samples samples = aggregator.samples();
            if (samples.shown() > 0) {
                return Optional.of(new RecordedSamples(event, samples.tree()));
            }
        }
        return Optional.empty();
    }
}
