package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.BlockedTime;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.result.Result;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client whose own work stays the same while its socket options change or its peer slows down. */
@Tag("ci")
final class PeersIT {
    private static final String CLIENT = """
            public class Client {
                static void ask(java.net.Socket peer) throws Exception {
                    peer.getOutputStream().write(%d);
                    peer.getInputStream().read();
                }
                public static void main(String[] a) throws Exception {
                    try (var peer = new java.net.Socket("127.0.0.1", %d)) {
                        %s
                        for (int i = 0; i < Integer.parseInt(a[0]); i++) ask(peer);
                    }
                }
            }
            """;
    private static final String ASYNCHRONOUS = """
            public class Client {
                static void ask(java.net.Socket peer, int delayMs) throws Exception {
                    peer.getOutputStream().write(delayMs);
                    Thread reader = new Thread(() -> {
                        try { peer.getInputStream().read(); } catch (java.io.IOException e) { return; }
                    }, "reader");
                    synchronized (reader) { reader.start(); reader.join(); }
                }
                public static void main(String[] a) throws Exception {
                    try (var peer = new java.net.Socket("127.0.0.1", %d)) {
                        for (int i = 0; i < Integer.parseInt(a[0]); i++) ask(peer, a[1].endsWith("2") ? 100 : 0);
                    }
                }
            }
            """;
    private static final String SCENARIO = """
            schema: 2
            messages: 10
            scenarios:
              - {name: client, main: Client, arguments: ["{n}"], delivery: "Client#ask"}
            """;
    private static final String POM = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>com.acme</groupId><artifactId>client</artifactId><version>1</version>
              <properties><maven.compiler.source>17</maven.compiler.source><maven.compiler.target>17</maven.compiler.target></properties>
            </project>
            """;
    private static final String NO_DELAY = "peer.setTcpNoDelay(true);";

    @TempDir
    private Path folder;

    private ServerSocket peer;

    @BeforeEach
    void startPeer() throws IOException {
        peer = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        new Thread(this::answer, "peer").start();
    }

    @AfterEach
    void stopPeer() throws IOException {
        peer.close();
    }

    /** Answers each byte after that many milliseconds. */
    private void answer() {
        while (!peer.isClosed()) {
            try (Socket client = peer.accept()) {
                for (int delayMs; (delayMs = client.getInputStream().read()) >= 0; ) {
                    Thread.sleep(delayMs);
                    client.getOutputStream().write(0);
                }
            } catch (IOException | InterruptedException e) {
                // the client has gone, or the test is over
            }
        }
    }

    @Test
    void aBaselineFailsWithoutNoDelayButNotForOtherOptionsOrASlowerPeer() throws Exception {
        assertThat(count(0, NO_DELAY, "--save-baseline").ends(0).out()).doesNotContain("blocked");
        assertThat(folder.resolve("baselines/main.txt")).content().contains("metric socket.roundtrips 1\n");

        assertThat(count(20, NO_DELAY + "peer.setKeepAlive(true);", "--baseline")
                        .ends(0)
                        .out())
                .containsIgnoringWhitespaces(
                        "changed from outgoing TCP with TCP_NODELAY to outgoing TCP with TCP_NODELAY SO_KEEPALIVE.");
        assertThat(count(0, "", "--baseline").ends(3).out().lines().limit(5))
                .anyMatch(line -> line.contains("TCP_NODELAY is off for 1 write per message"));
    }

    @Tag("alone")
    @Test
    void anUpgradeFailsForASlowerPeerAlone() throws Exception {
        Files.writeString(folder.resolve("pom.xml"), POM);
        Files.writeString(folder.resolve("postage.yaml"), SCENARIO);
        writeClient(0, NO_DELAY);
        String commit =
                "git init -q && git add . && git -c user.name=Ann -c user.email=ann@acme.example commit -qm Ask";
        assertThat(new ProcessBuilder("sh", "-c", commit)
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
        writeClient(200, NO_DELAY);

        String out = CommandLineRun.of(folder, "upgrade", "--base", "HEAD", "--json", "r.json", "-o", "r.html")
                .ends(3)
                .out();

        assertThat(out).contains(", waiting for 127.0.0.1:");
        Result saved =
                ReportDocument.read(Files.readString(folder.resolve("r.json"))).result();
        assertThat(MetricFormatter.broken(saved.measured().get(0))).containsExactly(BlockedTime.ON_PEERS);
        assertThat(folder.resolve("r.html")).content().contains("Time blocked per message");
    }

    @Tag("alone")
    @Test
    void anUpgradeFailsIfAnUncountedThreadWaitsLonger() throws Exception {
        Files.writeString(folder.resolve("Client.java"), ASYNCHRONOUS.formatted(peer.getLocalPort()));
        String command = "upgrade org.yaml:snakeyaml 2.1 2.2 --at 1,10,20 --delivery Client#ask --sources Client.java"
                + " -- Client {n} {version}";
        Map<String, String> variables = RememberingMaven.install(Files.createTempDirectory(folder, "home"));

        assertThat(CommandLineRun.of(folder, variables, console -> console.execute(command.split(" ")))
                        .ends(3)
                        .out())
                .contains(", waiting for 127.0.0.1:");
    }

    @Tag("alone")
    @Test
    void anUpgradeFailsIfABenchmarkWaitsLonger() throws Exception {
        JmhProject project = new JmhProject(folder, JmhProject.NEWEST);
        project.compile("""
                java.net.Socket peer;
                java.net.URL release = Bench.class.getResource("/META-INF/maven/org.yaml/snakeyaml/pom.properties");
                int delayMs;
                @Setup public void chooseDelay() throws Exception {
                    delayMs = new String(release.openStream().readAllBytes()).contains("version=2.2") ? 100 : 0;
                }
                @Setup public void open() throws Exception { peer = new java.net.Socket("127.0.0.1", %d); }
                @Benchmark public int asks() throws Exception {
                    peer.getOutputStream().write(delayMs);
                    return peer.getInputStream().read();
                }
                """.formatted(peer.getLocalPort()), "");
        String command = "upgrade org.yaml:snakeyaml 2.1 2.2 --at 1,10,20 -- -cp classes" + File.pathSeparator
                + project.jars() + " org.openjdk.jmh.Main";
        Map<String, String> variables = RememberingMaven.install(Files.createTempDirectory(folder, "home"));

        CommandLineRun run = CommandLineRun.of(folder, variables, console -> console.execute(command.split(" ")));

        assertThat(run.ends(3).out()).contains("shop.Bench#asks", ", waiting for 127.0.0.1:");
    }

    private CommandLineRun count(int delayMs, String options, String baselineOption) throws IOException {
        String source = writeClient(delayMs, options).toString();
        assertThat(ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(
                                System.out,
                                System.err,
                                "--release",
                                "17",
                                "-proc:none",
                                "-d",
                                folder.resolve("classes").toString(),
                                source))
                .isZero();
        return CommandLineRun.of(
                folder,
                "count",
                "--at",
                "1,10,20",
                "--delivery",
                "Client#ask",
                baselineOption,
                "main",
                "--",
                "-cp",
                "classes",
                "Client",
                "{n}");
    }

    private Path writeClient(int delayMs, String options) throws IOException {
        Path sources = Files.createDirectories(folder.resolve("src/main/java"));
        return Files.writeString(
                sources.resolve("Client.java"), CLIENT.formatted(delayMs, peer.getLocalPort(), options));
    }
}
