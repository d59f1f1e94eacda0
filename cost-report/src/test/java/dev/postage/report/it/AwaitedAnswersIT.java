package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The round trips of a client that writes in a task and reads on a thread of its own. */
@Tag("ci")
final class AwaitedAnswersIT {

    private static final String SHOP = """
            import com.sun.net.httpserver.HttpServer;
            import java.net.*;
            import java.util.concurrent.*;
            public class Shop {
                static final Semaphore ANSWERS = new Semaphore(0);
                static final ExecutorService WRITER = Executors.newSingleThreadExecutor();
                static Socket client;
                static void prices() {
                    for (int i = 0; i < TIMES; i++) { WRITER.submit(Shop::ask); ANSWERS.acquireUninterruptibly(); }
                }
                static int ask() throws Exception { client.getOutputStream().write(1); return 0; }
                public static void main(String[] arguments) throws Exception {
                    InetAddress host = InetAddress.getByName("127.0.0.1");
                    ServerSocket echo = new ServerSocket(0, 1, host);
                    client = new Socket(host, echo.getLocalPort());
                    Socket peer = echo.accept();
                    ExecutorService loops = Executors.newCachedThreadPool();
                    loops.submit(() -> peer.getInputStream().transferTo(peer.getOutputStream()));
                    loops.submit(() -> { while (client.getInputStream().read() >= 0) ANSWERS.release(); return 0; });
                    HttpServer server = HttpServer.create(new InetSocketAddress(host, Integer.parseInt(arguments[0])), 0);
                    server.createContext("/prices", exchange -> { prices(); exchange.sendResponseHeaders(204, -1); exchange.close(); });
                    server.start();
                }
            }
            """;

    private static final List<String> SERVICE = List.of(
            "--load",
            "curl -fsS --noproxy '*' 'http://127.0.0.1:{port}/prices?[1-{n}]'",
            "--",
            "-cp",
            "classes",
            "Shop",
            "{port}");

    @TempDir
    private Path folder;

    @Test
    void namesTheLineThatHandedTheWriteOver() throws Exception {
        compile(1);
        count("--save-baseline").ends(0);
        compile(5);

        assertThat(count("--baseline").ends(3).out())
                .contains("GET /prices: each message waits for 5 round trips instead of 1")
                .containsPattern("Shop.prices\\(Shop.java:9\\).*\\+4 round trips");
    }

    private void compile(int times) throws Exception {
        Sources.compile(folder.resolve("classes"), "", Map.of("Shop", SHOP.replace("TIMES", Integer.toString(times))));
    }

    private CommandLineRun count(String option) throws IOException {
        return CommandLineRun.of(
                folder,
                Stream.concat(Stream.of("count", "--at", "30,60", option, "main"), SERVICE.stream())
                        .toArray(String[]::new));
    }
}
