package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program has the fixed date only as long as it keeps to itself. */
@Tag("ci")
class ContactIT {
    private static final String PROGRAM = "dev.postage.agent.traces.ContactProgram";
    private static final long FIXED_MS = Instant.parse("2026-10-20T10:10:11Z").toEpochMilli();

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    private ServerSocket peer;
    private ServerSocketChannel unixPeer;

    @BeforeEach
    void startPeers() throws IOException {
        Files.writeString(folder.resolve("input"), "text");
        peer = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        unixPeer = ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(folder.resolve("socket")));
    }

    @AfterEach
    void stopPeers() throws IOException {
        peer.close();
        unixPeer.close();
    }

    @Tag("each-jdk")
    @Test
    void aProgramThatKeepsToItselfHasTheFixedDateInEveryClass() throws IOException {
        ChildJvm.Ended ended = run(program(List.of(), true, "date own-socket own-files text read list random"));
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        assertThat(ended.out()).startsWith((FIXED_MS + " ").repeat(3) + FIXED_MS + "\nreceived 7\nresource true\n");
        assertThat(log())
                .containsExactly(
                        "date ",
                        "read " + folder.resolve("input"),
                        "read " + folder,
                        "random " + PROGRAM.replace('.', '/'));
    }

    @Tag("each-jdk")
    @ParameterizedTest
    @CsvSource({
        "socket stream last-modified mac tls start-time method, connect write file-time token certificate start-time reflection",
        "channel nio file-time signature validity start-instant handle, connect write file-time token certificate start-time reflection",
        "async random-access attributes base64 process, connect write file-time token process",
        "datagram directories attribute port library, connect write file-time listen native",
        "unix move name jar, connect write file-name file-time",
        "zip, file-time"
    })
    void eachContactIsLoggedAndGivesEveryClassTheRealDate(String steps, String contacts) throws IOException {
        long beforeMs = System.currentTimeMillis();
        ChildJvm.Ended ended = run(program(List.of(), true, steps + " date"));
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        assertThat(log().stream()
                        .map(entry -> entry.split(" ", -1)[0])
                        .filter(keyword -> !List.of("date", "read").contains(keyword)))
                .containsExactly(contacts.split(" ", -1));
        assertRealDates(ended, beforeMs);
    }

    @Tag("each-jdk")
    @Test
    void theJvmIsHaltedBeforeTheFixedDateCanReachAPeer() throws IOException {
        ChildJvm.Ended ended = run(program(List.of(), true, "date socket"));
        assertThat(ended.exitCode()).isEqualTo(75);
        assertThat(log()).containsExactly("date ", "connect ", "halt ");
        peer.setSoTimeout(1);
        assertThatThrownBy(peer::accept).isInstanceOf(SocketTimeoutException.class);
    }

    @Tag("each-jdk")
    @Test
    void theJvmIsHaltedBeforeTheFixedDateCanReachAFile() throws IOException {
        assertThat(run(program(List.of(), true, "date nio")).exitCode()).isEqualTo(75);
        assertThat(log()).containsExactly("date ", "write " + folder.resolve("output"), "halt ");
        assertThat(folder.resolve("output")).doesNotExist();
    }

    @Test
    void aJvmThatNobodyStartsAgainJumpsToTheRealDateAndSaysSo() throws IOException {
        long beforeMs = System.currentTimeMillis();
        ChildJvm.Ended ended = run(program(List.of(), false, "date socket date"));
        assertThat(ended.exitCode()).isZero();
        assertThat(ended.err()).contains("its clock jumps from the fixed date to the real one");
        assertRealDates(ended, beforeMs);
    }

    @Tag("each-jdk")
    @Test
    void secureRandomSeedGivesEveryGeneratorAnotherSeedInEachJvm() throws IOException {
        List<String> fresh = List.of("-Djava.util.secureRandomSeed=true");
        List<String> first =
                List.of(run(program(fresh, true, "random")).out().strip().split(" ", -1));
        List<String> second =
                List.of(run(program(fresh, true, "random")).out().strip().split(" ", -1));
        assertThat(first).hasSize(4).doesNotContainAnyElementsOf(second);
        assertThat(log()).isEmpty();
    }

    private static void assertRealDates(ChildJvm.Ended ended, long beforeMs) {
        List<String> lines = ended.out().lines().toList();
        assertThat(Stream.of(lines.get(lines.size() - 1).split(" ", -1)).map(Long::valueOf))
                .hasSize(4)
                .isSorted()
                .allSatisfy(dateMs -> assertThat(dateMs).isBetween(beforeMs, System.currentTimeMillis()));
    }

    private List<String> log() throws IOException {
        return Stream.of(Files.readString(folder.resolve("contacts")).split("\0", -1))
                // what the JDK reads of the system differs between distributions
                .filter(entry -> !entry.isEmpty() && !entry.matches("read /(etc|dev)/.*"))
                .toList();
    }

    private ChildJvm.Ended run(ChildRun program) {
        return ChildJvm.run(jdk, program.command(folder.resolve("run.counts")), folder);
    }

    private ChildRun program(List<String> moreFlags, boolean logged, String steps) throws IOException {
        List<String> flags = new ArrayList<>(Mode.FIRST_COMPILER.flags(jdk.feature()));
        flags.addAll(moreFlags);
        flags.addAll(List.of(
                "-Dcontact.folder=" + folder, "-Dcontact.port=" + peer.getLocalPort(), "-Dcontact.free=" + freePort()));
        List<String> options = new ArrayList<>(List.of("delivery=" + PROGRAM + "#deliver", "pin=on", "clock=work"));
        if (logged) {
            options.add("contacts=" + folder.resolve("contacts"));
        }
        return new ChildRun(jdk, flags, options, PROGRAM, List.of(steps.split(" ", -1))).withJdkCache();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
