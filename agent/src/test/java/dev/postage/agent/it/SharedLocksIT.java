package dev.postage.agent.it;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.ItemCount;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.threads.ContendedProgram;
import dev.postage.agent.threads.MovingLocksProgram;
import dev.postage.agent.threads.SharedLockProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shared locks and the work under them are those that a program states, and those on which Flight Recorder sees threads block. */
@Tag("ci")
class SharedLocksIT {
    private static final String PROGRAM = SharedLockProgram.class.getName();
    private static final String SHARED = "locks.shared";
    private static final String INSTRUCTIONS = "locks.instructions";

    /** The instructions per message under each shared lock. */
    private static final Map<String, Integer> STATED = Map.ofEntries(
            entry("BLOCK", 120),
            entry("this", 58),
            entry("class", 1),
            entry("OUTER", 124),
            entry("INNER", 0),
            entry("THROWING", 7),
            entry("REENTRANT", 59),
            entry("TIMED", 60),
            entry("TRIED_AGAIN", 70),
            entry("TRIED_FIRST", 60),
            entry("WRITTEN", 59),
            entry("STAMPED", 61),
            entry("STRIPES[]", 60),
            entry("BY_HELPER", 57),
            entry("IN_TASK", 60));

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Tag("each-jdk")
    @Test
    void countsEachLongLivedLockOncePerMessageWithoutKeepingItAlive() throws IOException {
        assertStatedCosts(measured(PROGRAM, SharedLockProgram.MESSAGES).quick(), STATED);
    }

    @Test
    void countsTheSameBySourceLine() throws IOException {
        Map<String, Integer> stated = new TreeMap<>(STATED);
        // the lines that follow the helper's call are entered under the lock
        stated.put("BY_HELPER", 60);

        assertStatedCosts(
                measured(PROGRAM, SharedLockProgram.MESSAGES).with("tree=on").with("lines=" + PROGRAM), stated);
    }

    @Tag("each-jdk")
    @Test
    void countsTheSameInAUsersJvmWithWideReferences() throws IOException {
        List<String> options = List.of("delivery=" + PROGRAM + "#message", "apart=on", "metrics=locks.instructions");

        assertStatedCosts(
                new ChildRun(jdk, List.of("-XX:-UseCompressedOops"), options, PROGRAM, List.of()).unverified(), STATED);
    }

    @Tag("each-jdk")
    @ParameterizedTest
    @ValueSource(strings = {"Serial", "Parallel", "G1"})
    void recognisesLocksThatCollectionsHaveMoved(String collector) throws IOException {
        String program = MovingLocksProgram.class.getName();
        Path out = folder.resolve("run.counts");
        String agent = "-javaagent:%s=out=%s,%s,apart=on,delivery=%s#message"
                .formatted(ChildRun.AGENT, out, GrowingCache.option(jdk), program);
        List<String> command =
                List.of("-XX:+Use" + collector + "GC", "-Xmn32m", agent, "-cp", ChildRun.programClassPath(), program);

        assertThat(ChildJvm.run(jdk, command, folder).exitCode()).isZero();
        assertThat(items(new MetricTotals(CountsReader.read(out)), SHARED))
                .containsEntry(
                        "MovingLocksProgram.TABLES[]", (MovingLocksProgram.MESSAGES - 2L) * MovingLocksProgram.LOCKS);
    }

    @Tag("each-jdk")
    @Test
    void oneThreadFindsTheLocksOnWhichTwoThreadsBlock() throws IOException {
        String program = ContendedProgram.class.getName();
        Map<String, Long> counted = new MetricTotals(
                        measured(program, ContendedProgram.MESSAGES).quick().counts(folder))
                .byMethod(SHARED, Mark.Kind.LAST_END);

        assertThat(counted)
                .isEqualTo(blockedWithoutAgent(program))
                .containsOnlyKeys("Ledger#post", "Index#update", "Ids#next");
    }

    @Test
    void isUnavailableWithoutMessages() throws IOException {
        ChildRun run = new ChildRun(
                jdk,
                Mode.FIRST_COMPILER.flags(jdk.feature()),
                List.of("pin=on"),
                ContendedProgram.class.getName(),
                List.of());
        MetricTotals totals = new MetricTotals(run.quick().counts(folder));

        assertThat(List.of(SHARED, INSTRUCTIONS))
                .map(totals::problem)
                .allMatch(reason -> reason.contains("--delivery"));
    }

    private ChildRun measured(String program, int messages) {
        List<String> options = List.of("delivery=" + program + "#message", "expect=" + messages, "pin=on");
        return new ChildRun(jdk, Mode.FIRST_COMPILER.flags(jdk.feature()), options, program, List.of());
    }

    /** A lock counts from the third message that takes it. */
    private void assertStatedCosts(ChildRun run, Map<String, Integer> stated) throws IOException {
        MetricTotals totals = new MetricTotals(run.counts(folder));
        long messages = SharedLockProgram.MESSAGES - 2;
        Map<String, Long> locks = new TreeMap<>();
        Map<String, Long> instructions = new TreeMap<>();
        stated.forEach((name, each) -> {
            locks.put("SharedLockProgram." + name, messages);
            instructions.put("SharedLockProgram." + name, messages * each);
        });
        instructions.values().removeIf(total -> total == 0);

        assertThat(items(totals, SHARED)).isEqualTo(locks);
        assertThat(items(totals, INSTRUCTIONS)).isEqualTo(instructions);
        assertThat(items(totals, "locks.read"))
                .isEqualTo(Map.of("SharedLockProgram.READ", messages, "SharedLockProgram.STAMPED", messages));
    }

    /** The JDK's own threads clean up after the program's collections. */
    private static Map<String, Long> items(MetricTotals totals, String label) {
        return totals.snapshot(Mark.Kind.EXIT).threads().stream()
                .filter(thread -> !thread.name().matches("Common-Cleaner|Reference Handler"))
                .flatMap(thread -> thread.items().stream())
                .filter(count ->
                        totals.counts().metrics().get(count.metric()).label().equals(label))
                .collect(Collectors.toMap(ItemCount::item, ItemCount::value, Long::sum));
    }

    private Map<String, Long> blockedWithoutAgent(String program) throws IOException {
        Path file = folder.resolve("monitors.jfr");
        ChildJvm.Ended ended = ChildJvm.run(
                jdk,
                List.of("-XX:TieredStopAtLevel=1", "-cp", ChildRun.programClassPath(), program, file.toString()),
                folder);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return RecordingFile.readAllEvents(file).stream()
                .filter(event -> event.getStackTrace() != null)
                .flatMap(event -> event.getStackTrace().getFrames().stream().limit(1))
                .map(frame -> frame.getMethod().getType().getName() + "#"
                        + frame.getMethod().getName())
                .filter(method -> method.startsWith(program + "$"))
                .collect(
                        Collectors.groupingBy(method -> method.substring(program.length() + 1), Collectors.counting()));
    }
}
