package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a method hands to other threads counts where it runs, and what others hand to the same threads does not. */
@Tag("ci")
class HandoverIT {
    private static final String PROGRAM = "dev.postage.agent.traces.HandoverProgram";
    private static final long WORK = 7;
    private static final long ARRAY_HEADER = 16;

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Tag("each-jdk")
    @Test
    void countsWhatTheMethodHandsOver() throws IOException {
        // "cold" only works as the first way
        List<String> ways = List.of("cold", "execute", "submit", "schedule", "fork", "future", "thread", "twice");

        RawCounts counts = program(ways).withJdkCache().counts(folder);

        assertThat(work(counts)).isEqualTo(ways.size() * WORK);
        assertThat(timesCounted(counts, ways))
                .hasSameSizeAs(ways)
                .allSatisfy((way, times) -> assertThat(times).as(way).isOne());
        assertThat(counts.fingerprint()).containsKey("program.followedTasks").doesNotContainKey("program.pendingTasks");
    }

    @Tag("each-jdk")
    @Test
    void followsPoolsTimersAndVirtualThreads() throws IOException {
        List<String> ways = furtherWays();
        long worked = ways.size() * WORK;
        ways.addAll(List.of("never", "never"));
        RawCounts counts = program(ways).withJdkCache().counts(folder);
        assertThat(work(counts)).isEqualTo(worked);
        assertThat(counts.fingerprint()).containsEntry("program.pendingTasks", "2");
    }

    @Test
    void aTaskThatRunsOnTheCallersThreadIsNotHandedOver() throws IOException {
        RawCounts counts = program(List.of("direct")).quick().counts(folder);
        assertThat(work(counts)).isEqualTo(WORK);
        assertThat(counts.fingerprint()).doesNotContainKeys("program.followedTasks", "program.pendingTasks");
    }

    private List<String> furtherWays() {
        List<String> ways =
                new ArrayList<>(List.of("forked", "pool", "delayed", "timer", "direct-then-pool", "rejected"));
        if (jdk.feature() >= 21) {
            ways.addAll(List.of("virtual", "virtual-executor"));
        }
        return ways;
    }

    private ChildRun program(List<String> ways) {
        return new ChildRun(
                jdk,
                Mode.FIRST_COMPILER.flags(jdk.feature()),
                List.of("pin=on", "inside=" + PROGRAM + "#handle"),
                PROGRAM,
                ways);
    }

    /** Instructions of the method {@code work}, on whatever thread. */
    private static long work(RawCounts counts) {
        return ofWork(counts, MethodCounts::instructions);
    }

    /** The lengths of the arrays that {@code work} allocates are powers of four, so their sum has a digit for each way. */
    private static Map<String, Long> timesCounted(RawCounts counts, List<String> ways) {
        long lengths = (ofWork(counts, MethodCounts::bytes) - ARRAY_HEADER * ofWork(counts, MethodCounts::blocks))
                / Long.BYTES;
        Map<String, Long> times = new TreeMap<>();
        for (String way : ways) {
            times.put(way, lengths % 4);
            lengths /= 4;
        }
        return times;
    }

    private static long ofWork(RawCounts counts, ToLongFunction<MethodCounts> amount) {
        Snapshot end = counts.snapshots().get(counts.snapshots().size() - 1);
        List<MethodCounts> methods = new ArrayList<>();
        end.threads().stream()
                .filter(thread -> !thread.name().endsWith(ThreadNames.OUTSIDE))
                .forEach(thread -> methods.addAll(thread.methods()));
        return methods.stream()
                .filter(method -> counts.methods().get(method.method()).name().equals("work"))
                .mapToLong(amount)
                .sum();
    }
}
