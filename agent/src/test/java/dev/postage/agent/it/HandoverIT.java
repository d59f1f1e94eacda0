package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.Handovers;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a method hands to other threads counts where it runs, and what others hand to the same threads does not. */
@Tag("each-jdk")
class HandoverIT {
    private static final String PROGRAM = "dev.postage.agent.traces.HandoverProgram";
    private static final long WORK = 7;

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"execute", "cold", "submit", "schedule", "fork", "future", "thread", "twice"})
    void countsWhatTheMethodHandsOver(String way) throws IOException {
        RawCounts counts = counts(List.of(way), "follow=on");
        assertThat(work(counts)).isEqualTo(WORK);
        assertThat(counts.fingerprint()).doesNotContainKey("program.pendingTasks");
    }

    @Test
    void followsPoolsTimersAndVirtualThreads() throws IOException {
        List<String> ways = furtherWays();
        long worked = ways.size() * WORK;
        ways.addAll(List.of("never", "never"));
        RawCounts counts = counts(ways, "follow=on");
        assertThat(work(counts)).isEqualTo(worked);
        assertThat(counts.fingerprint()).containsEntry("program.pendingTasks", "2");
        assertThat(handovers(counts)).isEqualTo(Handovers.NONE);
    }

    @Test
    void countsNoneOfItOtherwiseAndSaysHowManyTasksThereWere() throws IOException {
        List<String> ways = furtherWays();
        ways.addAll(List.of("execute", "submit", "schedule", "fork", "thread", "twice"));
        RawCounts counts = counts(ways, "follow=off");
        assertThat(work(counts)).isZero();
        assertThat(handovers(counts)).isEqualTo(new Handovers(ways.size(), 0));
    }

    @Test
    void aTaskThatRunsOnTheCallersThreadIsNotHandedOver() throws IOException {
        RawCounts counts = counts(List.of("direct"), "follow=off");
        assertThat(work(counts)).isEqualTo(WORK);
        assertThat(handovers(counts)).isEqualTo(Handovers.NONE);
    }

    private List<String> furtherWays() {
        List<String> ways =
                new ArrayList<>(List.of("forked", "pool", "delayed", "timer", "direct-then-pool", "rejected"));
        if (jdk.feature() >= 21) {
            ways.addAll(List.of("virtual", "virtual-executor"));
        }
        return ways;
    }

    private RawCounts counts(List<String> ways, String option) throws IOException {
        return new ChildRun(
                        jdk,
                        Mode.FIRST_COMPILER.flags(jdk.feature()),
                        List.of("pin=on", "inside=" + PROGRAM + "#handle", option),
                        PROGRAM,
                        ways)
                .beforehand()
                .counts(folder);
    }

    private static Handovers handovers(RawCounts counts) {
        return counts.snapshots().get(counts.snapshots().size() - 1).handovers();
    }

    /** Instructions of the method {@code work}, on whatever thread. */
    private static long work(RawCounts counts) {
        Snapshot end = counts.snapshots().get(counts.snapshots().size() - 1);
        List<MethodCounts> methods = new ArrayList<>();
        end.threads().forEach(thread -> methods.addAll(thread.methods()));
        return methods.stream()
                .filter(method -> counts.methods().get(method.method()).name().equals("work"))
                .mapToLong(MethodCounts::instructions)
                .sum();
    }
}
