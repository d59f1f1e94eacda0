package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.Mark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Native calls, copied bytes and exceptions, compared with what the JVM reports and with work of known cost. */
@Tag("each-jdk")
@Tag("ci")
class NativeWorkIT {
    private static final String PROGRAM = "dev.postage.agent.natives.NativeWorkProgram";
    private static final String LIBRARY = "dev.postage.agent.natives.JniLibrary";
    private static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";
    private static final String CALLS = "native.calls";
    private static final String COPIED = "bytes.copied";
    private static final List<String> TOTALS = List.of(COPIED, "exceptions", "exceptions.frames");
    private static final int UNITS = 2;

    /** Enough for the JIT to compile {@code KnownWork}. */
    private static final int WARM_UP = 20_000;

    private static final TestJdk JDK = TestJdk.tested();

    @TempDir
    private static Path folder;

    private static Map<String, Long> independent;
    private static MetricTotals compiled;

    @BeforeAll
    static void run() throws IOException {
        independent = independentCount();
        compiled = new MetricTotals(
                pinned(Mode.FIRST_COMPILER, WARM_UP).withJdkCache().counts(folder));
    }

    @Test
    void equalsTheIndependentCountMethodByMethod() {
        assertThat(independent).hasSizeGreaterThan(50).containsKeys(TOTALS.toArray(String[]::new));
        Map<String, Long> reported = figures(compiled);
        // the interpreter has entries of its own for these, which report nothing
        reported.remove("java.lang.ref.Reference#get0");
        if (JDK.feature() >= 21) {
            reported.remove("java.lang.Thread#currentThread");
        }
        assertThat(differences(reported, independent)).isEmpty();
    }

    @Test
    void theInterpreterCountsTheSame() throws IOException {
        MetricTotals interpreted =
                new MetricTotals(pinned(Mode.INTERPRETER, 0).quick().counts(folder));

        assertThat(differences(figures(interpreted), figures(compiled))).isEmpty();
    }

    @Test
    void countsByCallPath() throws IOException {
        MetricTotals paths = new MetricTotals(
                pinned(Mode.FIRST_COMPILER, 0).with("tree=on").withJdkCache().counts(folder));

        assertThat(differences(figures(paths), figures(compiled))).isEmpty();
        assertThat(paths.byCaller(COPIED, Mark.Kind.LAST_END))
                .containsEntry("KnownWork#all > KnownWork#copyEachType", (UNITS + 2) * 170L);
    }

    @Test
    void countsWorkOfKnownCost() {
        assertKnownWork(compiled);
        assertThat(perUnit(compiled, COPIED)).containsEntry("KnownWork#cloneArrays", 108L);
    }

    @Test
    void countsTheAmountsThatTheEstimateOfTimeNeeds() {
        Map<String, Long> expected = Map.of(
                "work.stored-byte", 100L,
                "work.fast-deflated-byte", 220L,
                "work.deflated-byte", 500L + 330,
                "work.deflater-reset", 6L,
                "work.inflated-byte", 500L,
                "work.crc32-byte", 100L,
                "work.adler32-byte", 70L,
                "work.crc32c-byte", 90L,
                "work.filled-byte", 333L);

        expected.forEach((label, amount) ->
                assertThat(compiled.inDeliveries(label)).as(label).isEqualTo(UNITS * amount));
        assertThat(perUnit(compiled, "work.math")).containsEntry("KnownAmounts#functions", 2L);
    }

    @Test
    void sortsNativeCallsIntoKindsOfWork() {
        assertThat(perUnit(compiled, "work.stub-call")).containsEntry("KnownWork#copyEachType", 9L);
        assertThat(perUnit(compiled, "work.clock")).containsEntry("NativeWorkProgram#system", 2L);
        assertThat(perUnit(compiled, "work.monitor")).containsEntry("NativeWorkProgram#system", 1L);
        assertThat(perUnit(compiled, "work.intrinsic-call")).containsEntry("Unsafe#putIntRelease", 1L);
        assertThat(perUnit(compiled, "work.atomic"))
                .containsEntry("AtomicInteger#compareAndSet", 1L)
                .doesNotContainKey("Unsafe#putIntRelease");
        assertThat(compiled.itemsInDeliveries("work.unpriced"))
                .containsEntry(LIBRARY + "#twice", UNITS * 3L)
                .doesNotContainKeys("java.lang.System#nanoTime", "java.io.RandomAccessFile#open0");
    }

    @Test
    void countsTheCallThatLoadsALibrarysClass() {
        assertThat(compiled.byMethod(CALLS, Mark.Kind.FIRST_BEGIN)).containsEntry("NativeWorkProgram#run", 1L);
    }

    @Test
    void aJvmWithIntrinsicsCountsTheSameOutsideThem() throws IOException {
        // C2 gives up at once on the agent's own code, where it would spend half a minute
        List<String> flags = List.of(
                NATIVE_ACCESS,
                "-XX:CompileCommand=MaxNodeLimit,dev.postage.agent.*::*,1",
                "-XX:CompileCommand=MaxNodeLimit,dev.postage.agent.natives.*::*,80000");
        List<String> options = List.of("delivery=" + PROGRAM + "#unit", "expect=" + UNITS);
        MetricTotals own = new MetricTotals(new ChildRun(JDK, flags, options, PROGRAM, arguments(WARM_UP))
                .unverified()
                .counts(folder));

        assertKnownWork(own);
        assertThat(own.problem(CALLS)).isEmpty();
        assertThat(own.itemsInDeliveries(CALLS)).containsEntry(LIBRARY + "#twice", UNITS * 3L);
        for (String label : TOTALS) {
            assertThat(own.inDeliveries(label)).as(label).isEqualTo(compiled.inDeliveries(label));
        }
    }

    private static void assertKnownWork(MetricTotals totals) {
        assertThat(perUnit(totals, COPIED))
                .containsEntry("KnownWork#copyEachType", 170L)
                .doesNotContainKeys("KnownWork#failures", "Plain#copy");
        assertThat(perUnit(totals, CALLS))
                .containsEntry("KnownWork#copyEachType", 9L)
                .containsEntry("KnownWork#cloneArrays", 2L)
                .containsEntry("KnownWork#failures", 2L)
                .containsEntry("KnownWork#hashCodes", 4L)
                .containsEntry("Hashed#hashCode", 1L)
                .containsEntry("Plain#copy", 1L)
                .containsEntry("Worker#current", 1L)
                .doesNotContainKey("NoThread#current");
        assertThat(perUnit(totals, "exceptions")).isEqualTo(Map.of("Throwable#<init>", 6L));
    }

    private static Map<String, Long> perUnit(MetricTotals totals, String label) {
        Map<String, Long> counts = totals.byMethod(label, Mark.Kind.LAST_END);
        totals.byMethod(label, Mark.Kind.FIRST_BEGIN).forEach((method, n) -> counts.merge(method, -n, Long::sum));
        counts.values().removeIf(count -> count == 0);
        counts.replaceAll((method, count) -> count / UNITS);
        return counts;
    }

    /** The deliveries' counts in the form of the independent count, which knows the target of an indirect call. */
    private static Map<String, Long> figures(MetricTotals totals) {
        assertThat(totals.problem(CALLS)).isEmpty();
        Map<String, Long> figures = totals.itemsInDeliveries(CALLS);
        figures.put(LIBRARY + "#indirect", figures.remove("(through reflection or a method handle)"));
        figures.put(LIBRARY + "#inherited", figures.remove(LIBRARY + "$Child#inherited"));
        TOTALS.forEach(label -> figures.put(label, totals.inDeliveries(label)));
        return figures;
    }

    private static List<String> differences(Map<String, Long> actual, Map<String, Long> expected) {
        return Stream.concat(actual.keySet().stream(), expected.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(actual.get(name), expected.get(name)))
                .map(name -> name + ": " + actual.get(name) + ", expected " + expected.get(name))
                .toList();
    }

    private static ChildRun pinned(Mode mode, int warmUp) throws IOException {
        ChildRun run = ChildRun.ofProgram(JDK, mode, PROGRAM, UNITS);
        List<String> flags = new ArrayList<>(run.flags());
        flags.add(NATIVE_ACCESS);
        return new ChildRun(JDK, flags, run.agentOptions(), PROGRAM, arguments(warmUp));
    }

    private static List<String> arguments(int warmUp) {
        return List.of(Integer.toString(UNITS), NativeLibrary.built("natives").toString(), Integer.toString(warmUp));
    }

    private static Map<String, Long> independentCount() throws IOException {
        Path out = folder.resolve("natives.tsv");
        List<String> command = new ArrayList<>(OracleRun.flags(JDK));
        command.remove(ChildRun.VERIFY_ALL);
        command.addAll(List.of(PinnedBase.flag(JDK), NATIVE_ACCESS));
        // otherwise the interpreter has entries of its own for CRC32's natives, which report nothing
        command.add("-XX:-UseCRC32Intrinsics");
        command.add("-agentpath:" + NativeLibrary.built("natives") + "=" + out);
        command.addAll(List.of("-cp", ChildRun.programClassPath(), PROGRAM));
        command.addAll(arguments(0));
        ChildJvm.Ended ended = ChildJvm.run(JDK, command, folder);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        Map<String, Long> figures = new TreeMap<>();
        for (String line : Files.readAllLines(out)) {
            String[] fields = line.split("\t", -1);
            figures.put(fields[0], Long.parseLong(fields[1]));
        }
        return figures;
    }
}
