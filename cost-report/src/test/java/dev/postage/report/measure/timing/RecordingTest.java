package dev.postage.report.measure.timing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.measure.recording.Recording;
import dev.postage.report.measure.recording.RecordingException;
import dev.postage.report.measure.recording.StackFrames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RecordingTest {
    /** Where the header of a chunk ends. */
    private static final int HEADER = 68;

    @TempDir
    private Path folder;

    private long events(byte[] content) throws IOException {
        Path file = Files.write(folder.resolve("found.jfr"), content);
        long[] events = {0};
        Set<Integer> stacks = new HashSet<>();
        Recording.read(file).forEach((reader, event) -> {
            if (stacks.add(event.stackTraceId)) {
                StackFrames.path(reader, event.stackTraceId);
            }
            events[0]++;
        });
        return events[0];
    }

    @Test
    void readsConcatenatedRecordings() throws IOException {
        byte[] one = SampleAggregatorTest.recording();
        byte[] two = Arrays.copyOf(one, 2 * one.length);
        System.arraycopy(one, 0, two, one.length, one.length);
        assertThat(events(one)).isPositive();
        assertThat(events(two)).isEqualTo(2 * events(one));
    }

    @Test
    void rejectsAFileThatIsNotARecording() {
        String expected = ". Record it again";
        assertThatThrownBy(() -> events(new byte[0]))
                .isInstanceOf(RecordingException.class)
                .hasMessageEndingWith(
                        "found.jfr is not a complete Flight Recorder recording: it has a truncated chunk header of 0"
                                + " bytes at offset 0"
                                + expected);
        assertThatThrownBy(() -> events("text ".repeat(100).getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(RecordingException.class)
                .hasMessageEndingWith(
                        "found.jfr is not a complete Flight Recorder recording: it has no chunk signature at offset 0"
                                + expected);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, HEADER - 1, HEADER, HEADER + 1, 5_000})
    void rejectsTruncatedRecordings(int length) throws IOException {
        byte[] whole = SampleAggregatorTest.recording();
        assertThatThrownBy(() -> events(Arrays.copyOf(whole, length))).isInstanceOf(RecordingException.class);
        assertThatThrownBy(() -> events(Arrays.copyOf(whole, whole.length - length)))
                .isInstanceOf(RecordingException.class);
        assertThatThrownBy(() -> events(Arrays.copyOf(whole, whole.length + length)))
                .isInstanceOf(RecordingException.class);
    }

    @Tag("ci")
    @Test
    void readsOrRefusesDamagedRecordings() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        byte[] whole = SampleAggregatorTest.recording();
        int refused = 0;
        for (int i = 0; i < 1_000; i++) {
            byte[] damaged = whole.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                events(damaged);
            } catch (RecordingException e) {
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }
}
