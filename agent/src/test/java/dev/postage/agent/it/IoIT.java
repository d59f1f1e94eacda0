package dev.postage.agent.it;

import static dev.postage.agent.it.IoRun.FILE_METRICS;
import static dev.postage.agent.it.IoRun.OPERATIONS;
import static dev.postage.agent.it.IoRun.SOCKET_METRICS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.io.InstantiatingProgram;
import dev.postage.agent.io.IoProgram;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.ClassFileVersion;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The socket and file metrics equal what strace sees. Most tests share one JVM, which runs all cases. */
@Tag("ci")
@Tag("each-jdk")
class IoIT {
    private static final int CASES = 28;

    /** Cases with file operations that the C library or Netty's native code expands or adds. */
    private static final Set<String> INEXACT_OPERATIONS = Set.of("compound", "epoll-unix");

    private static IoRun measured;

    @BeforeAll
    static void countInAMeasuredJvm(@TempDir Path folder) throws IOException {
        ChildRun cached = pinned(IoProgram.class, List.of()).withJdkCache();
        List<String> flags = new ArrayList<>(cached.flags());
        flags.addAll(ChildRun.COMMON_FLAGS);
        measured = IoRun.of(flags, String.join(",", cached.agentOptions()), folder);
    }

    @Test
    void equalsStraceInEveryCase() {
        assertEqualToStrace(measured);
    }

    @Test
    void equalsStraceByCallPathInAJvmOfTheUser(@TempDir Path folder) throws IOException {
        // JDK 17 is the last to have the old sockets, and later ones ignore the property
        IoRun run = IoRun.of(
                List.of("-XX:TieredStopAtLevel=1", "-Djdk.net.usePlainSocketImpl"), "tree=on,apart=off", folder);

        // call trees have no options, and the old sockets no round trips
        for (Map<String, Long> traced : run.traced().values()) {
            traced.keySet().removeIf(label -> label.startsWith(IoRun.OPTIONS));
            traced.keySet()
                    .removeAll(TestJdk.tested().feature() == 17 ? Set.of(IoRun.ROUND_TRIPS, IoRun.DELAYED) : Set.of());
        }
        assertEqualToStrace(run);
        // both runs of the case sync the file once
        assertThat(run.totals().byCaller("file.syncs", Mark.Kind.EXIT))
                .containsEntry("SocketCases#onVirtualThread > FileCases#streams", 2L);
    }

    @Test
    void countsAGatheringWriteOnce() {
        assertThat(measured.counted("tcp"))
                .containsAllEntriesOf(Map.of(
                        "socket.connections",
                        1L,
                        "socket.writes",
                        2L,
                        "socket.bytes.written",
                        60L,
                        "socket.bytes.read",
                        60L));
        assertThat(measured.counted("epoll-tcp"))
                .containsEntry("socket.writes", 3L)
                .containsEntry("socket.bytes.written", 4060L);
    }

    @Test
    void countsOneRoundTripHoweverRequestAndAnswerAreSplit() {
        assertThat(measured.counted("exchanges"))
                .containsEntry(IoRun.ROUND_TRIPS, 2L)
                // the second request and both answers
                .containsEntry(IoRun.DELAYED, 4L)
                .containsKey(IoRun.OPTIONS + "[outgoing TCP with TCP_NODELAY SO_KEEPALIVE SO_SNDBUF=8192]");
        assertThat(measured.counted("epoll-echo"))
                .containsEntry(IoRun.ROUND_TRIPS, 2L)
                .containsEntry(IoRun.DELAYED, 1L);
    }

    @Test
    void namesPeersWithoutPortsThatChange() {
        assertThat(measured.totals().items("socket.micros", Mark.Kind.EXIT))
                .containsOnlyKeys("127.0.0.1:*", "a Unix socket");
    }

    @Test
    void countsStandardOutputAsAFile() {
        assertThat(measured.counted("console")).isEqualTo(Map.of("file.writes", 1L, "file.bytes.written", 7L));
    }

    @Test
    void countsNothingForSelectorsAndPipes() {
        assertThat(measured.counted("wake-ups")).isEmpty();
    }

    @Test
    void countsCompoundOperationsOnce() {
        assertThat(measured.counted("compound"))
                .containsEntry(OPERATIONS + "[list]", 2L)
                .containsEntry(OPERATIONS + "[realpath]", 1L)
                .containsEntry(OPERATIONS + "[truncate]", 1L);
    }

    @Test
    void namesNativeIoOnlyIfItIsUsed(@TempDir Path folder) throws IOException {
        String used = "shaded.io.netty.channel.uring.AbstractIoUringChannel";
        String onlyLoaded = "org.rocksdb.RocksDB";
        MetricTotals totals = countWithStubs(List.of(onlyLoaded, used), folder);

        assertThat(SOCKET_METRICS)
                .map(totals::problem)
                .containsOnly("Postage cannot count the socket I/O of Netty's io_uring transport.");
        assertThat(FILE_METRICS).map(totals::problem).containsOnly("");
    }

    private static MetricTotals countWithStubs(List<String> classes, Path folder) throws IOException {
        Path stubs = Files.createDirectory(folder.resolve("stubs"));
        for (String name : classes) {
            new ByteBuddy(ClassFileVersion.JAVA_V17)
                    .subclass(Object.class)
                    .name(name)
                    .make()
                    .saveIn(stubs.toFile());
        }
        Path out = folder.resolve("run.counts");
        TestJdk jdk = TestJdk.tested();
        List<String> command =
                pinned(InstantiatingProgram.class, classes).quick().command(out);
        command.set(command.indexOf("-cp") + 1, stubs + File.pathSeparator + ChildRun.programClassPath());
        ChildJvm.Ended ended = ChildJvm.run(jdk, command, folder);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return new MetricTotals(CountsReader.read(out));
    }

    private static ChildRun pinned(Class<?> program, List<String> arguments) {
        TestJdk jdk = TestJdk.tested();
        return new ChildRun(
                jdk, Mode.FIRST_COMPILER.flags(jdk.feature()), List.of("pin=on"), program.getName(), arguments);
    }

    private static void assertEqualToStrace(IoRun run) {
        assertThat(run.traced()).hasSize(CASES);
        SoftAssertions.assertSoftly(softly -> run.traced()
                .forEach((name, traced) -> softly.assertThat(comparable(name, run.counted(name)))
                        .as(name)
                        .isEqualTo(comparable(name, traced))));
    }

    private static Map<String, Long> comparable(String name, Map<String, Long> metrics) {
        Map<String, Long> comparable = new TreeMap<>(metrics);
        // the system call doesn't say whether the memory belonged to a file
        comparable.remove(OPERATIONS + "[munmap]");
        if (INEXACT_OPERATIONS.contains(name)) {
            comparable.keySet().removeIf(label -> label.startsWith(OPERATIONS));
        }
        return comparable;
    }
}
