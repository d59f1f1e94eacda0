package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.launch.TestedJava;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service on a library that Postage knows nothing about. Each line that a client sends is a message. */
@Tag("ci")
final class UnknownConsumerIT {

    private static final String LIBRARY = """
            package bus;
            import java.io.*;
            import java.net.*;
            import java.util.concurrent.*;
            import java.util.function.*;
            public class Bus {
                private static final BlockingQueue<String> QUEUE = new LinkedBlockingQueue<>();
                public static void open(String port, Consumer<String> connected) throws IOException {
                    ServerSocket server = new ServerSocket(Integer.parseInt(port), 5, InetAddress.getLoopbackAddress());
                    loop(() -> {
                        try (BufferedReader in = new BufferedReader(new InputStreamReader(server.accept().getInputStream()))) {
                            connected.accept("client");
                            in.lines().forEach(QUEUE::add);
                        }
                        return null;
                    });
                }
                public static String receive() throws InterruptedException { return QUEUE.take(); }
                public static void subscribe(Consumer<String> listener) { loop(() -> { listener.accept(receive()); return null; }); }
                public static void tick(Consumer<String> timer) { loop(() -> { Thread.sleep(70); timer.accept("tick"); return null; }); }
                private static void loop(Callable<?> step) {
                    new Thread(() -> { try { while (true) step.call(); } catch (Exception e) { e.printStackTrace(); } }).start();
                }
            }
            """;

    private static final String PROGRAM = """
            package shop;
            import bus.Bus;
            public class Shop {
                static volatile Object kept;
                static void ship(String order) {
                    pack(order);
                    %s
                }
                static void pack(String order) { for (int i = 0; i < 100; i++) kept = new Object(); }
                public static void main(String[] arguments) throws Exception {
                    Bus.open(arguments[0], client -> kept = client);
                    %s
                }
            }
            """;

    private static final String SUBSCRIBES = "Bus.tick(time -> kept = time); Bus.subscribe(order -> ship(order));";
    private static final String POLLS = "while (true) ship(Bus.receive());";
    private static final String FORMATS_AND_POLLS =
            "while (true) { kept = String.format(\"%d\", 1);\n ship(Bus.receive()); }";
    private static final String MATCHES = "if (order.matches(\"[0-9]+\")) kept = order;";
    private static final String WASTE = "for (int i = 0; i < 30; i++) kept = new Object();";
    private static final String WASTE_LINE = "Shop.ship(Shop.java:7)";

    private static final SharedBaseline WITHOUT_A_ROW = new SharedBaseline();

    @TempDir
    private Path folder;

    @BeforeEach
    void buildLibrary() throws IOException {
        compile("Bus.java", LIBRARY, "library");
        tool("jar", "cf", folder.resolve("bus-1.0.jar").toString(), "-C", folder + "/library", ".");
    }

    @Test
    void givesARowToTheHandlerButNotToATimerOrAConnectionsCallback() throws IOException {
        write("", SUBSCRIBES);
        count("--save-baseline", "main").ends(0);
        assertThat(saved())
                .containsOnlyKeys("shop.Shop", "shop.Shop (background)", "shop.Shop shop.Shop.main.subscribe");
        assertThat(saved().get("shop.Shop shop.Shop.main.subscribe").figures()).satisfies(figures -> {
            assertThat(figures.steady().blocks()).isEqualTo(100 * 30);
            assertThat(figures.cold().blocks()).isEqualTo(100);
        });

        write(WASTE, "kept = (Runnable) () -> {}; " + SUBSCRIBES);

        assertThat(count("--baseline", "main").ends(3).out()).contains(WASTE_LINE, "2 pass, 1 fail");
    }

    @Test
    void measuresTheWholeServiceIfItHasNoRowAndSuggestsADeliveryPoint() throws IOException {
        assertThat(useBaselineWithoutARow().out())
                .contains("the whole service", "shop.Shop#ship ran once per message", "--delivery 'shop.Shop#ship'");
        assertThat(saved()).containsOnlyKeys("shop.Shop");
    }

    @Test
    void gatesTheWholeServiceIfItHasNoRow() throws IOException {
        useBaselineWithoutARow();
        write(MATCHES + WASTE, FORMATS_AND_POLLS);

        assertThat(count("--baseline", "main").ends(3).out())
                .contains(WASTE_LINE)
                .containsPattern("objects .* (10 %|5) more");
    }

    @Test
    void givesANoticeForALittleMoreWorkEvenNextToAnUnrelatedGain() throws IOException {
        useBaselineWithoutARow();
        write(MATCHES + " kept = order.toCharArray();", POLLS);

        assertThat(count("--baseline", "main").ends(0).out())
                .contains("More work in a method outside any row", "shop.Shop.ship", "1 notice");
    }

    @Test
    void refusesADeliveryPointThatIsNeverCalled() throws IOException {
        write("", POLLS);

        assertThat(count("--delivery", "shop.Shop#sip").ends(1).out()).contains("shop.Shop#sip was not called");
    }

    @Test
    void warnsOfEachDeliveryPointThatIsNeverCalledBesideOtherRows() throws IOException {
        write("", SUBSCRIBES);

        CommandLineRun run = count(
                "--no-lines",
                "--delivery=shop.Shop#sip",
                "--delivery=depot.Warehouse#load",
                "--delivery=shop.Shop#pack");

        assertThat(run.ends(0).err().replaceAll("\\s+", " "))
                .containsOnlyOnce("'shop.Shop#sip' matches nothing")
                .contains("write 'shop.Shop#ship'", "depot.Warehouse#load was not called")
                .doesNotContain("#pack");
    }

    @Tag("each-jdk")
    @Test
    void asksToSaveABaselineAgainThatHasNoGuessedHandlers() throws IOException {
        assumeTrue(TestedJava.release() == 17, "the baseline was saved on Java 17");
        write("", "Bus.subscribe(order -> { pack(order); ship(order); });");
        Files.copy(
                Path.of("src/test/resources/baselines/service-rows-1.txt"),
                Files.createDirectory(folder.resolve("baselines")).resolve("main.txt"));

        assertThat(count("--delivery", "shop.Shop#ship", "--baseline", "main")
                        .ends(4)
                        .out())
                .containsOnlyOnce("Another version of Postage")
                .doesNotContain("subscribe");

        count("--delivery", "shop.Shop#ship", "--no-lines", "--save-baseline", "main")
                .ends(0);
        assertThat(saved()).containsKeys("shop.Shop shop.Shop.main.subscribe", "shop.Shop shop.Shop.ship");
    }

    private CommandLineRun useBaselineWithoutARow() throws IOException {
        return WITHOUT_A_ROW.provideIn(folder, () -> {
            write(MATCHES, FORMATS_AND_POLLS);
            return count("--save-baseline", "main");
        });
    }

    private void write(String perOrder, String consumer) throws IOException {
        compile("Shop.java", PROGRAM.formatted(perOrder, consumer), "classes");
    }

    private void compile(String name, String source, String output) throws IOException {
        Path file = Files.writeString(folder.resolve(name), source);
        tool(
                "javac",
                "--release=" + TestedJava.release(),
                "-g",
                "-proc:none",
                "-cp",
                folder + "/library",
                "-d",
                folder + "/" + output,
                file.toString());
    }

    private static void tool(String name, String... arguments) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    private SortedMap<String, Recorded> saved() throws IOException {
        return new Baselines(folder.resolve("baselines")).read("main").scenarios();
    }

    private CommandLineRun count(String... options) throws IOException {
        String classPath = "classes" + File.pathSeparator + "bus-1.0.jar";
        return CommandLineRun.of(
                folder,
                Stream.of(
                                List.of("count", "--at", "1,30,60"),
                                List.of("--load", "bash -c 'seq {n} > /dev/tcp/127.0.0.1/{port}'"),
                                List.of(options),
                                List.of("--", "-cp", classPath, "shop.Shop", "{port}"))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }
}
