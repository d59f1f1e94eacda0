package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.LiveMemory;
import dev.postage.agent.counts.LiveMemory.Size;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.memory.DroppingBuffers;
import dev.postage.agent.memory.EndingWhenCollected;
import dev.postage.agent.memory.LeakingInMain;
import dev.postage.agent.memory.LeakingInReceiver;
import dev.postage.agent.memory.Littering;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The live memory in the counts file is the program's alone. */
@Tag("ci")
@Tag("each-jdk")
class LiveMemoryIT {
    private static final int UNITS = 100;

    /** The second one would spend more on a short run than it saves. */
    private static final String ONE_COMPILER = "-XX:TieredStopAtLevel=1";

    @TempDir
    private Path folder;

    @Test
    void showsNeitherGarbageNorSnapshotsNorTheClassCache() throws IOException {
        Path cache = folder.resolve("classes");
        LiveMemory missed =
                program(2 * UNITS).keeping(cache).counts(folder).live().orElseThrow();
        LiveMemory hit = program(UNITS).keeping(cache).counts(folder).live().orElseThrow();

        Map<String, Size> smaller =
                hit.types().stream().collect(Collectors.toMap(LiveMemory.Type::name, LiveMemory.Type::size));
        Map<String, Size> growth = new TreeMap<>();
        for (LiveMemory.Type type : missed.types()) {
            Size before = smaller.getOrDefault(type.name(), new Size(0, 0));
            growth.put(
                    type.name(),
                    new Size(
                            type.size().objects() - before.objects(),
                            type.size().bytes() - before.bytes()));
        }
        assertThat(growth).hasSizeGreaterThan(100);
        growth.entrySet().removeIf(type -> isOneOff(type.getKey(), type.getValue()));
        assertThat(growth).isEmpty();
        assertThat(missed.direct()).isPresent().isEqualTo(hit.direct());
    }

    /** An even number of messages makes the program return, and an odd one makes it exit. */
    @ParameterizedTest
    @ValueSource(ints = {10, 11})
    void includesWhatOnlyMainRefersToIfThereIsNoDeliveryPoint(int messages) throws IOException {
        TestJdk jdk = TestJdk.tested();
        ChildRun run = new ChildRun(
                jdk,
                Mode.FIRST_COMPILER.flags(jdk.feature()),
                List.of("retained=on"),
                LeakingInMain.class.getName(),
                List.of(String.valueOf(messages)));

        assertThat(run.quick().counts(folder).live().orElseThrow().types())
                .filteredOn(type -> type.name().equals(LeakingInMain.Link.class.getName()))
                .map(type -> type.size().objects())
                .containsExactly((long) messages);
    }

    /** Ten messages are planned, which take one call each, several, or a part of one. */
    @ParameterizedTest
    @CsvSource({"10, true", "30, true", "35, false", "90, false", "5, false"})
    void includesWhatAnInsideMethodRetainsWhileItsObjectIsAlive(long calls, boolean closes) throws IOException {
        TestJdk jdk = TestJdk.tested();
        String program = LeakingInReceiver.class.getName();
        ChildRun run = new ChildRun(
                jdk,
                Mode.FIRST_COMPILER.flags(jdk.feature()),
                List.of("pin=on", "retained=on", "inside=" + program + "#handle", "expect=10"),
                program,
                List.of(String.valueOf(calls), String.valueOf(closes)));

        assertThat(run.quick().counts(folder).live().orElseThrow().types())
                .filteredOn(type -> type.name().equals(LeakingInReceiver.Link.class.getName()))
                .map(type -> type.size().objects())
                .containsExactly(calls);
    }

    /** The program has no such arrays, whereas the counters of each thread are one. */
    @Test
    void leavesOutTheCountersOfThreadsThatTheCollectionEnds() throws IOException {
        ChildRun run =
                ChildRun.ofProgram(TestJdk.tested(), Mode.FIRST_COMPILER, EndingWhenCollected.class.getName(), UNITS);

        assertThat(run.quick()
                        .with("retained=on")
                        .counts(folder)
                        .live()
                        .orElseThrow()
                        .types())
                .filteredOn(type -> type.name().equals("[[J"))
                .allSatisfy(type -> assertThat(type.size().objects()).isLessThan(5));
    }

    @Test
    void leavesOutTheCopyOfTheCountersAtExit() throws IOException {
        ChildRun run = new ChildRun(
                TestJdk.tested(),
                List.of(ONE_COMPILER, "-XX:+UseSerialGC"),
                List.of("retained=on"),
                EndingWhenCollected.class.getName(),
                List.of("20"));

        assertThat(run.quick().counts(folder).live().orElseThrow().types())
                .filteredOn(type -> type.name().equals("[[J"))
                .allSatisfy(type -> assertThat(type.size().objects()).isLessThan(5));
    }

    @Test
    void freesDirectBuffersOnNoThreadThatCountsAsTheProgram() throws IOException {
        RawCounts counts = new ChildRun(
                        TestJdk.tested(), List.of(ONE_COMPILER), List.of(), DroppingBuffers.class.getName(), List.of())
                .withJdkCache()
                .counts(folder);

        assertThat(counts.snapshots().get(counts.snapshots().size() - 1).threads())
                .filteredOn(thread -> !thread.name().matches("main|Reference Handler|Common-Cleaner|DestroyJavaVM"))
                .allSatisfy(thread ->
                        assertThat(thread.instructions()).as(thread.name()).isLessThan(1000));
    }

    @Test
    void isAbsentWithAReasonIfTheJvmNeverCollects() throws IOException {
        ChildRun usual = program(2);
        List<String> command = usual.command(folder.resolve("run.counts")).stream()
                .map(word -> word.equals("-XX:+UseSerialGC") ? "-XX:+UseEpsilonGC" : word)
                .toList();
        assertThat(ChildJvm.run(usual.jdk(), command, folder).exitCode()).isZero();

        RawCounts counts = CountsReader.read(folder.resolve("run.counts"));
        assertThat(counts.live()).isEmpty();
        assertThat(counts.metrics())
                .contains(new CountedMetric(
                        LiveMemory.BYTES, "The JVM does not collect garbage. Choose another collector."));
    }

    /** The margins that the report allows. */
    private static boolean isOneOff(String type, Size growth) {
        return growth.objects() < 64
                && (!type.startsWith("[") || growth.bytes() < UNITS + 256 * Math.abs(growth.objects()));
    }

    private static ChildRun program(int units) throws IOException {
        return ChildRun.ofProgram(TestJdk.tested(), Mode.FIRST_COMPILER, Littering.class.getName(), units)
                .quick()
                .with("retained=on");
    }
}
