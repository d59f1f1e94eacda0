package dev.postage.report.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.cost.size.Curve;
import dev.postage.report.cost.size.SizeSample;
import dev.postage.report.launch.Inputs;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.Load;
import dev.postage.report.launch.Mode;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.Sizes;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real JVMs measure a message that allocates n² objects. */
@Tag("ci")
final class SizeMeasurementIT {
    private static final List<Long> SIZES = List.of(2L, 4L, 8L, 16L);
    private static final List<String> DELIVERY = List.of("Grid#handle");
    private static final String SOURCE = """
            import com.sun.net.httpserver.HttpServer;
            public class Grid {
                static Object kept;
                static int warmUp = Integer.getInteger("warmUp", 0);
                static void handle(int size) {
                    for (int i = 0; i < size * size; i++) kept = new Object();
                    if ((warmUp -= size) > 0) kept = new Object();
                }
                public static void main(String[] arguments) throws Exception {
                    int size = System.in.available();
                    if (size != Integer.parseInt(System.getenv("ROWS"))) throw new Error("wrong input");
                    for (int i = 0; i < size; i++) kept = new Object();
                    for (int n = Integer.parseInt(arguments[0]); n > 0; n--) handle(size);
                }
            }
            class Server {
                public static void main(String[] arguments) throws Exception {
                    var server = HttpServer.create(new java.net.InetSocketAddress("127.0.0.1", Integer.parseInt(arguments[0])), 0);
                    for (String path : new String[] {"/grid", "/only16"}) server.createContext(path, exchange -> {
                        Grid.handle(exchange.getRequestBody().readAllBytes().length);
                        exchange.sendResponseHeaders(204, -1);
                        exchange.close();
                    });
                    server.start();
                }
            }
            """;

    @TempDir
    private static Path folder;

    private static Engine engine;

    private final RecordingListener listener = new RecordingListener();

    @BeforeAll
    static void prepare() throws Exception {
        Path source = Files.writeString(folder.resolve("Grid.java"), SOURCE);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();
        for (long size : SIZES) {
            Files.writeString(folder.resolve(size + ".txt"), "x".repeat((int) size));
        }
        JavaHome java = JavaHome.choose(Optional.empty(), Map.of());
        engine = new Engine(new Setting(
                Setting.jvm(java, Mode.quickest(java), System.getenv()), Duration.ofMinutes(3), Optional.empty()));
    }

    @AfterAll
    static void close() {
        engine.close();
    }

    @Test
    void usesAShortRunForEachSizeThatWarmsUpInTime() throws Exception {
        Cost cost = measure(program(DELIVERY), LineRun.AFTER_FAILURE)
                .judged()
                .get(0)
                .cost();

        assertThat(cost.diagnosis().sizes().samples()).map(SizeSample::messages).containsExactly(40L, 10L, 10L, 40L);
        assertThat(listener.events()).doesNotContain("grid at size 2 with 40", "grid at size 4 with 80");
        assertThat(objects(cost)).containsExactly(4.0, 16.0, 64.0, 256.0);
        assertNamesTheQuadraticLine(cost);
    }

    @Test
    void subtractsTheStartupOfEachSizeWithoutADeliveryPoint() throws Exception {
        Cost cost = measure(program(List.of()), LineRun.NEVER).judged().get(0).cost();

        assertThat(objects(cost)).containsExactly(4.0, 16.0, 64.0, 256.0);
    }

    @Test
    void namesTheSizeAtWhichAProgramFails() throws Exception {
        Files.writeString(folder.resolve("1.txt"), "");
        ScenarioPlan plan = program(DELIVERY).withSizes(Sizes.of(List.of(1L, 4L, 8L, 16L)));

        assertThat(((Failed) measure(plan, LineRun.NEVER).results().get(0)).reason())
                .contains("deliveries of size 1 failed", "see its output");
    }

    @Test
    void givesAServiceAllSizesInOneJvmAndAnotherForTheLines() throws Exception {
        Program server = new Program(List.of("-cp", folder.toString(), "Server", Load.PORT), folder);
        Load load = new Load(
                "curl -sS --noproxy '*' -d @{size}.txt 'http://127.0.0.1:{port}/{grid,only{size}}?[1-{n}]'", Load.PORT);
        ScenarioPlan plan = ScenarioPlan.ofService("grid", server, List.of(), List.of(), load)
                .withSizes(Sizes.of(SIZES));

        List<Judged> rows = measure(plan, LineRun.AFTER_FAILURE).judged();

        assertThat(listener.events()).filteredOn("grid ended"::equals).hasSize(2);
        assertThat(rows)
                .hasSize(4)
                .filteredOn(row -> row.cost().scaling().isPresent())
                .map(Judged::scenario)
                .containsExactly("grid POST /grid");
        assertNamesTheQuadraticLine(rows.get(0).cost());
    }

    private static void assertNamesTheQuadraticLine(Cost cost) {
        Curve objects =
                cost.scaling().orElseThrow().curve(Metric.BLOCKS.label()).orElseThrow();
        assertThat(cost.diagnosis().sizes().samples())
                .noneMatch(sample -> sample.lines().isEmpty());
        assertThat(objects.complexity()).contains(Complexity.QUADRATIC);
        assertThat(objects.contributors().lines().get(0).line().position()).isEqualTo("Grid.handle(Grid.java:6)");
        assertThat(objects.contributors().lines().get(0).term().coefficient()).isEqualByComparingTo("1");
    }

    private static List<Double> objects(Cost cost) {
        return cost.diagnosis().sizes().samples().stream()
                .map(sample -> (double) sample.total().blocks() / sample.messages())
                .toList();
    }

    private Report measure(ScenarioPlan plan, LineRun lines) throws Exception {
        return engine.report(
                Request.unjudged(plan, new RunSeries(List.of(40L, 80L), false, 1).withLines(lines)), listener);
    }

    /** At size 2, its warm-up lasts beyond the tenth message. */
    private static ScenarioPlan program(List<String> deliveryPoints) {
        Program program = new Program(
                List.of("-DwarmUp=24", "-cp", folder.toString(), "Grid", "{n}"),
                folder,
                Inputs.of(List.of("ROWS={size}"), Optional.of("{size}.txt")));
        return new ScenarioPlan("grid", program, deliveryPoints, List.of(), ThreadFilter.standard())
                .withSizes(Sizes.of(SIZES));
    }
}
