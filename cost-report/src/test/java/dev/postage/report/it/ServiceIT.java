package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.baseline.Recorded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A packaged service that is measured from outside, with curl as its load. */
@Tag("ci")
final class ServiceIT {

    private static final String WASTE = "for (int i = 0; i < 100; i++) new Order(i);";

    private static final SharedBaseline UNCHANGED = new SharedBaseline();

    @TempDir
    private Path folder;

    private BookService service;

    @BeforeEach
    void build() throws IOException {
        service = new BookService(folder);
        service.write("");
    }

    @Test
    void chargesEachEndpointWithTheWorkThatItHandsOver() throws Exception {
        useBaseline();

        Map<String, Long> calls = new TreeMap<>();
        saved().forEach((name, entry) ->
                calls.put(name, entry.figures().steady().extra("calls(shop.Books#price)")));
        assertThat(calls)
                .isEqualTo(Map.of(
                        "books",
                        500L,
                        "books (background)",
                        0L,
                        "books POST /books",
                        100L,
                        "books POST /orders",
                        300L));
        assertThat(saved().get("books POST /books").figures().cold().extra("calls(shop.Books#price)"))
                .isEqualTo(1);
    }

    @Test
    void namesTheLineOfALeak() throws Exception {
        useBaseline();
        service.write("KEPT.add(order);");

        String leak =
                run("count", BookService.LOAD, "--baseline", "main").ends(3).out();
        assertThat(leak)
                .contains(
                        "retained.objects",
                        "static Books.KEPT retains",
                        "Books$Order",
                        BookService.EXTRA_LINE,
                        "3 pass, 1 fail");
    }

    @Test
    void namesAnEndpointThatVanished() throws Exception {
        useBaseline();

        String broken = run("count", curl("{books,broken}"), "--baseline", "main", "--no-lines")
                .ends(1)
                .out();
        assertThat(broken)
                .contains("books POST /orders", "handled no request successfully", "books POST /broken (failed)");
    }

    @Test
    void dropsAVanishedEndpointFromARenewedBaseline() throws Exception {
        useBaseline();

        run("count", curl("books"), "--save-baseline", "main", "--no-lines").ends(0);
        assertThat(saved()).containsOnlyKeys("books", "books (background)", "books POST /books");
    }

    @Test
    void namesTheLinesOfAConsumerWithoutARowAndOfASlowerStartup() throws Exception {
        String consumer = "new Thread(() -> { while (true) { ORDERED.acquireUninterruptibly(); %s } }).start();";
        service.write("ORDERED.release();", consumer.formatted(""));
        run("count", curl("orders"), "--save-baseline", "main", "--no-lines").ends(0);

        service.write(
                "ORDERED.release();",
                consumer.formatted(WASTE.replace("100", "10_000")) + "\nArrays.fill(new int[5_000_000], 1);");

        assertThat(run("count", curl("orders"), "--baseline", "main").ends(3).out())
                .containsSubsequence(
                        "books (background)", "Books.lambda$main", "at startup", "Books.main(Books.java:26)")
                .contains("1 pass, 1 notice, 1 fail");
    }

    @Test
    void comparesTwoCommitsWithTheConfigurationThatInitWrites() throws Exception {
        run("init", BookService.LOAD, "--strict", "--ready", "Open for business")
                .ends(0);
        assertThat(folder.resolve("postage.yaml"))
                .content()
                .contains("retained.objects<=0.5", "\"POST /orders\":", "/orders?[1-{n}]");
        String commit =
                "git init -q && git add pom.xml src postage.yaml && git -c user.name=Ann -c user.email=ann@example.com commit -qm Books";
        assertThat(new ProcessBuilder("sh", "-c", commit)
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
        service.write(WASTE + "KEPT.add(order);");

        assertThat(CommandLineRun.of(folder, "upgrade", "--base", "HEAD")
                        .ends(3)
                        .out())
                .contains("static Books.KEPT retains")
                .contains("books POST /orders", BookService.EXTRA_LINE, "postage.yaml", "2 pass, 2 fail");
    }

    @Test
    void drawsEachEndpointWithTheWorkThatItHandsOver() throws Exception {
        run("flame", BookService.LOAD, "--metric", "calls(shop.Books#price)", "-o", "calls.collapsed")
                .ends(0);

        assertThat(Files.readAllLines(folder.resolve("calls.collapsed")))
                .satisfiesExactly(
                        line -> assertThat(line).contains("/books;").endsWith(" 200"),
                        line -> assertThat(line).contains("/orders;").endsWith(" 300"));
    }

    @Test
    void refusesALoadWithoutASuccessfulRequest() throws Exception {
        assertThat(run("count", curl("broken")).ends(1).out())
                .contains("no request of the load succeeded; 100 ended as POST /broken (failed)");
        assertThat(run("count", "true {n}").ends(1).out()).contains("the load reached no endpoint or listener");
        assertThat(run("count", curl("crash")).ends(1).out())
                .contains("the service exited with code 7 while it was being measured");
    }

    @Test
    void endsTheServiceAndItsLoadWhenItIsStopped() throws Exception {
        CommandLineProcess command =
                CommandLineProcess.start(folder, arguments("count", "sleep 600 & touch began{n}; wait"));
        Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> Files.exists(folder.resolve("began1")));
        List<ProcessHandle> children = command.process().descendants().toList();

        command.process().destroy();

        command.ends(128 + 15);
        // a zombie is alive, but has no command
        Awaitility.await()
                .atMost(Duration.ofMinutes(4))
                .until(() -> children.stream()
                        .allMatch(child -> child.info().command().isEmpty()));
    }

    @Test
    void keepsTheCountsIfItIsStoppedDuringTheSearchForLines() throws Exception {
        service.write("", """
                if (!new java.io.File("started").createNewFile()) {
                    new java.io.File("waiting").createNewFile();
                    ORDERED.acquire();
                }""");
        CommandLineProcess command =
                CommandLineProcess.start(folder, arguments("count", curl("orders"), "--json", "out.json"));
        Awaitility.await().atMost(Duration.ofMinutes(4)).until(() -> Files.exists(folder.resolve("waiting")));

        command.process().destroy();

        assertThat(command.ends(128 + 15).err()).contains("stopped before it had found all source lines");
        assertThat(folder.resolve("out.json")).content().contains("books POST /orders");
    }

    private void useBaseline() throws IOException {
        String ready = "--ready=http://127.0.0.1:{port}/health";
        String metric = "--metric=calls(shop.Books#price)";
        UNCHANGED.provideIn(
                folder, () -> run("count", BookService.LOAD, ready, metric, "--save-baseline=main", "--no-lines"));
    }

    private SortedMap<String, Recorded> saved() throws IOException {
        return new Baselines(folder.resolve("baselines")).read("main").scenarios();
    }

    private static String curl(String path) {
        return "curl -sS --noproxy '*' -d x 'http://127.0.0.1:{port}/" + path + "?[1-{n}]'";
    }

    private CommandLineRun run(String command, String load, String... options) throws IOException {
        return CommandLineRun.of(folder, arguments(command, load, options));
    }

    private static String[] arguments(String command, String load, String... options) {
        return Stream.of(
                        List.of(command, "--at", "1,100,200", "--load", load),
                        List.of(options),
                        List.of("--", "-jar", BookService.JAR, "{port}"))
                .flatMap(List::stream)
                .toArray(String[]::new);
    }
}
