package dev.postage.report.measure.timing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.measure.recording.Recording;
import dev.postage.report.measure.recording.StackFrames;
import dev.postage.report.measure.timing.SampledProfile.Samples;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.ThreadFilter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads what async-profiler wrote of the program {@code Hot} with 20,000 messages: processor time and allocations. */
final class SampleAggregatorTest {
    private static final String PROGRAM = "dev.postage.report.launch.programs.Hot";
    private static final ThreadFilter MAIN = ThreadFilter.of(List.of("main"));

    @TempDir
    private Path folder;

    static byte[] recording() throws IOException {
        try (InputStream in = SampleAggregatorTest.class.getResourceAsStream("/profile/hot.jfr")) {
            return in.readAllBytes();
        }
    }

    private Samples samples(ProfiledEvent event, ThreadFilter filter, long fromNs) throws IOException {
        Path file = Files.write(folder.resolve("hot.jfr"), recording());
        SampleAggregator samples = new SampleAggregator(event, new SampledThreads(filter));
        samples.add(Recording.read(file), fromNs);
        return samples.samples();
    }

    private static MethodKey hottest(CallTree tree, boolean bytes) {
        return tree.calls().stream()
                .max((one, other) -> bytes
                        ? Long.compare(one.self().bytes(), other.self().bytes())
                        : Long.compare(one.self().instructions(), other.self().instructions()))
                .orElseThrow()
                .method();
    }

    @Test
    void findsWhereTimeIsSpent() throws IOException {
        Samples samples = samples(ProfiledEvent.CPU, MAIN, 0);
        assertThat(hottest(samples.tree(), false)).isEqualTo(new MethodKey(PROGRAM, "spins", "(J)J"));
        assertThat(samples.tree().total().instructions())
                .isEqualTo(samples.shown())
                .isPositive();
        assertThat(samples.others()).isPositive();
    }

    @Test
    void findsWhereBytesAreAllocated() throws IOException {
        Samples samples = samples(ProfiledEvent.ALLOC, MAIN, 0);
        assertThat(hottest(samples.tree(), true)).isEqualTo(MethodKey.allocated("byte[]"));
        assertThat(hottest(samples.tree().withoutTypes(), true)).isEqualTo(new MethodKey(PROGRAM, "allocates", "()V"));
        // 20,000 messages of 1,016 bytes each, sampled every 64 KB
        assertThat(samples.tree().total().bytes()).isBetween(15_000_000L, 30_000_000L);
    }

    @Test
    void leavesOutOtherThreadsAndTheWarmUp() throws IOException {
        Samples elsewhere = samples(ProfiledEvent.CPU, ThreadFilter.of(List.of("worker")), 0);
        assertThat(elsewhere.tree()).isEqualTo(CallTree.EMPTY);
        assertThat(elsewhere.others()).isPositive();
        Samples later = samples(ProfiledEvent.CPU, MAIN, Long.MAX_VALUE);
        assertThat(later.shown() + later.others()).isZero();
    }

    @Test
    void namesNativeCodeAfterItsLibrary() throws IOException {
        assertThat(samples(ProfiledEvent.CPU, MAIN, 0).tree().calls())
                .extracting(call -> call.method().className())
                .filteredOn(name -> name.startsWith(StackFrames.NATIVE))
                .contains("[kernel]")
                .allMatch(name -> name.matches("\\[[^.]+]"));
    }
}
