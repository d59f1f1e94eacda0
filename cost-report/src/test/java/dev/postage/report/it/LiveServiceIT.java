package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.SnapshotRequest;
import dev.postage.report.launch.AgentJar;
import dev.postage.report.launch.LiveCountsFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Watches a running service, and takes snapshots of it. */
@Tag("ci")
final class LiveServiceIT {
    private static final String CALLS = "calls(" + Shop.class.getName() + "#work)";

    @TempDir
    private Path folder;

    private Process service;
    private String port;
    private int sent;

    /** Prints its port. The query of a request says how often to call {@link #work}. */
    static final class Shop {
        static void work() {}

        public static void main(String[] arguments) throws IOException {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/orders", exchange -> {
                for (int i = Integer.parseInt(exchange.getRequestURI().getQuery()); i > 0; i--) {
                    work();
                }
                exchange.sendResponseHeaders(204, -1);
                exchange.close();
            });
            server.start();
            System.out.println(server.getAddress().getPort());
        }
    }

    @BeforeEach
    void start() throws Exception {
        ProcessBuilder java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString());
        java.command().addAll(CommandLineProcess.FLAGS);
        java.command().add("-javaagent:" + AgentJar.find() + "=out=counts/shop.counts,tree=on,metrics=" + CALLS);
        java.command().addAll(List.of("-cp", System.getProperty("java.class.path"), Shop.class.getName()));
        service = java.directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        port = service.inputReader().readLine();
    }

    @AfterEach
    void stop() throws InterruptedException {
        service.destroyForcibly().waitFor();
    }

    @Test
    void showsAndSavesTheRequestsOfARunningService() throws Exception {
        assertThat(run(0, "top counts").out()).contains("JVMs: 1 without requests");
        send(5, 100);
        run(0, "snapshot counts -o before");
        send(20, 3);

        assertThat(run(0, "top --interval 100ms counts").out())
                .contains("JVMs: 1 running")
                .containsPattern("0% +0 +25 +0 .* GET /orders");
        assertThat(run(0, "snapshot counts --prometheus -").out())
                .containsPattern("postage_request_calls_total\\{.*} 560\n");
        assertThat(run(0, "snapshot counts --since before -o load").err()).contains("Saved 20 requests of 1 JVM");
        assertReportsOfTheDifference();
        assertConcurrentSnapshotsAreComplete();
    }

    private void assertReportsOfTheDifference() throws IOException {
        run(0, "read load --save-baseline main --json load.json --flame load.collapsed --metric " + CALLS);
        assertThat(Files.readString(folder.resolve("load.collapsed")))
                .hasLineCount(1)
                .endsWith(" 60\n");
        run(0, "read load --baseline main");
        run(3, "read load --limit *:" + CALLS + "<=2");
        run(0, "report load.json");
    }

    private void assertConcurrentSnapshotsAreComplete() throws Exception {
        LiveCountsFile file = new LiveCountsFile(folder.resolve("counts/shop.counts"));
        Callable<RawCounts> all = () -> file.snapshot(SnapshotRequest.ALL, Duration.ofMinutes(1), service::isAlive);
        Callable<RawCounts> rows = () -> file.snapshot(SnapshotRequest.ROWS, Duration.ofMinutes(1), service::isAlive);
        ExecutorService users = Executors.newCachedThreadPool();
        List<Future<RawCounts>> answers = users.invokeAll(List.of(all, all, rows, rows, rows));
        users.shutdown();
        assertThat(answers.get(0).get().paths()).isNotEmpty();
        assertThat(answers.get(1).get().paths()).isNotEmpty();
        assertThat(folder.resolve("counts")).isDirectoryNotContaining("glob:**.want-*");
    }

    private void send(int requests, int calls) throws IOException {
        for (int i = 0; i < requests; i++) {
            URI.create("http://127.0.0.1:" + port + "/orders?" + calls)
                    .toURL()
                    .openStream()
                    .close();
        }
        sent += requests;
        // a request ends a moment after its response
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(
                                run(0, "snapshot counts --prometheus -").out())
                        .contains("postage_requests_total{jvm=\"shop\",request=\"GET /orders\"} " + sent + "\n"));
    }

    private CommandLineRun run(int exitCode, String command) throws IOException {
        return CommandLineRun.of(folder, command.split(" ")).ends(exitCode);
    }
}
