package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.Handovers;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.agent.counts.ThreadNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Kotlin suspend function is counted across its suspensions, and other coroutines on the same threads are not. */
@Tag("ci")
class CoroutinesIT {
    private static final String PROGRAM = "dev.postage.agent.traces.CoroutineProgram";

    /** The arrays of three messages, by the method that allocates them. */
    private static final Map<String, Long> ARRAYS = Map.of(
            "inNested", 3L,
            "afterNested", 3L,
            "afterDelay", 3L,
            "inLambda", 3L,
            "inChild", 6L,
            "onIo", 3L,
            "onPool", 3L,
            "inTailCall", 3L,
            "beforeFailure", 3L);

    /** Runs with the same options share Kotlin's instrumented classes. */
    @TempDir
    private static Path cache;

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Test
    void countsWhatFollowsASuspensionAndTheDispatchesToOtherThreads() throws IOException {
        RawCounts counts = counts(program(List.of("inside")).quick());
        assertThat(arrays(counts, Mark.Kind.EXIT)).isEqualTo(ARRAYS);
        assertThat(counts.fingerprint()).containsKey("program.followedTasks");
        // to Dispatchers.IO and to the pool; what runBlocking's own thread dispatches to it stays there
        assertThat(new MetricTotals(counts).onThread("handoffs", "main")).isEqualTo(6);
    }

    @Test
    void followingTasksAddsNeitherTheCallerNorOtherCoroutines() throws IOException {
        // all runs load the same JDK classes, so only this one verifies them
        RawCounts counts = counts(program(List.of("inside")).withJdkCache());
        assertThat(arrays(counts, Mark.Kind.EXIT)).isEqualTo(ARRAYS);
        assertThat(snapshot(counts, Mark.Kind.EXIT).handovers()).isEqualTo(Handovers.NONE);
        assertThat(snapshot(counts, Mark.Kind.EXIT).threads())
                .filteredOn(thread -> thread.name().startsWith("DefaultDispatcher-worker"))
                .flatExtracting(ThreadCounts::methods)
                .extracting(counted -> counts.methods().get(counted.method()))
                .contains(new MethodName("kotlinx.coroutines.DispatchedTask", "run", "()V"));
    }

    @Test
    void aCallIsOneDeliveryThatEndsWithItsResult() throws IOException {
        RawCounts counts =
                counts(program(List.of("inside", "delivery")).with("expect=9").quick());
        assertThat(counts.deliveries()).isEqualTo(9);
        assertThat(arrays(counts, Mark.Kind.LAST_END)).isEqualTo(ARRAYS);
    }

    @Test
    void aListenersRunIsTheSumOfItsSlices() throws IOException {
        List<PointCounts> tests =
                counts(program(List.of("delivery")).with("apart=on").quick()).points();
        assertThat(tests)
                .extracting(test -> test.method().name(), PointCounts::runs, PointCounts::thrown)
                .containsExactly(tuple("fails", 3L, 3L), tuple("handle", 3L, 0L), tuple("tailCall", 3L, 0L));
        // whole megabytes: the one allocated after the suspension, and none of the caller's ten
        assertThat(tests).extracting(test -> test.lowest().bytes() / 1_000_000).containsExactly(0L, 0L, 1L);
        assertThat(tests).extracting(test -> test.highest().bytes() / 1_000_000).containsExactly(0L, 0L, 1L);
    }

    @Test
    void followingCoroutinesAddsNothingToTheBytesThatTheJvmAllocates() throws IOException {
        String program = "dev.postage.agent.traces.YieldingProgram";
        List<String> options = List.of("pin=on", "delivery=" + program + "#handle", "expect=100");
        ChildRun run = new ChildRun(jdk, Mode.FIRST_COMPILER.flags(jdk.feature()), options, program, List.of());
        RawCounts counts = counts(run.quick());

        // the compilers may intern a few strings, but an object for each message would take at least 16 bytes
        assertThat(vmBytesAfter(100, counts) - vmBytesAfter(10, counts)).isBetween(0L, 90 * 15L);
    }

    private static long vmBytesAfter(long delivery, RawCounts counts) {
        return counts.snapshots().stream()
                .filter(snapshot -> snapshot.mark().delivery() == delivery)
                .flatMap(snapshot -> snapshot.threads().stream())
                .filter(thread -> thread.name().equals("main") && thread.vmBytes() != ThreadCounts.VM_BYTES_UNKNOWN)
                .findFirst()
                .orElseThrow()
                .vmBytes();
    }

    /** The program with its three suspend functions as the values of each of these options. */
    private ChildRun program(List<String> keys) {
        List<String> options = new ArrayList<>(List.of("pin=on"));
        for (String key : keys) {
            List.of("handle", "tailCall", "fails").forEach(method -> options.add(key + "=" + PROGRAM + "#" + method));
        }
        return new ChildRun(jdk, Mode.FIRST_COMPILER.flags(jdk.feature()), options, PROGRAM, List.of())
                .keeping(cache.resolve(String.join("-", keys)));
    }

    private RawCounts counts(ChildRun run) throws IOException {
        Path out = folder.resolve("run.counts");
        List<String> command = run.command(out);
        command.set(command.indexOf("-cp") + 1, System.getProperty("java.class.path"));
        ChildJvm.Ended ended = ChildJvm.run(jdk, command, folder);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return CountsReader.read(out);
    }

    private static Snapshot snapshot(RawCounts counts, Mark.Kind kind) {
        return counts.snapshots().stream()
                .filter(snapshot -> snapshot.mark().kind() == kind)
                .findFirst()
                .orElseThrow();
    }

    /** Objects allocated by the program's ordinary methods, on all threads. */
    private static Map<String, Long> arrays(RawCounts counts, Mark.Kind kind) {
        Map<String, Long> arrays = new TreeMap<>();
        snapshot(counts, kind).threads().stream()
                .filter(thread -> !thread.name().endsWith(ThreadNames.OUTSIDE))
                .flatMap(thread -> thread.methods().stream())
                .forEach(counted -> {
                    MethodName method = counts.methods().get(counted.method());
                    if (method.className().equals(PROGRAM)
                            && method.descriptor().equals("()V")) {
                        arrays.merge(method.name(), counted.blocks(), Long::sum);
                    }
                });
        return arrays;
    }
}
