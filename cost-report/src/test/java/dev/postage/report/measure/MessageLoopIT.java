package dev.postage.report.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.LiveMemory;
import dev.postage.report.cost.Cost;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.Mode;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.programs.MessageLoops;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LoopIterations;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.ThreadFilter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Without a delivery point, real JVMs find the message loop, which saves the control runs and one of the runs for
 * lines.
 */
@Tag("ci")
final class MessageLoopIT {
    private static final String CLASSES =
            Path.of("target", "test-classes").toAbsolutePath().toString();

    @TempDir
    private static Path folder;

    private static Engine engine;

    private final RecordingListener listener = new RecordingListener();

    @BeforeAll
    static void start() throws Exception {
        JavaHome java = JavaHome.choose(Optional.empty(), Map.of());
        engine = new Engine(new Setting(
                Setting.jvm(java, Mode.quickest(java), System.getenv()), Duration.ofMinutes(3), Optional.empty()));
    }

    @AfterAll
    static void close() {
        engine.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"inline", "stream"})
    void threeRunsAreExactAndAFourthFindsTheLines(String loop) throws Exception {
        Cost cost = measure(loop, LineRun.ALWAYS);

        assertThat(runs()).containsExactly(1L, 100L, 200L, 200L);
        assertThat(cost.exact()).isTrue();
        // three strings with their arrays
        assertThat(cost.figures().steady().blocks()).isEqualTo(100 * 6);
        assertThat(sumOfOwners(cost)).isEqualTo(cost.figures().steady().exactPart());
    }

    @Test
    void workAfterTheMarkedLapsCallsForControlRuns() throws Exception {
        Cost cost = measure("late", LineRun.NEVER);

        assertThat(runs()).containsExactly(1L, 100L, 200L, 100L, 200L);
        assertThat(cost.exact()).isTrue();
        assertThat(cost.figures().steady().blocks()).isEqualTo(100 * 6 + 12);
    }

    @Test
    void workOutsideTheLoopIsStillCountedAndHasItsLines() throws Exception {
        Cost cost = measure("prepared", LineRun.ALWAYS);

        assertThat(runs()).containsExactly(1L, 100L, 200L, 100L, 200L, 100L, 200L);
        assertThat(cost.figures().steady().blocks()).isEqualTo(100 * 8);
        assertThat(sumOfOwners(cost)).isEqualTo(cost.figures().steady().exactPart());
    }

    @ParameterizedTest
    @CsvSource({"stream, 2, 600", "prepared, 4, 800"})
    void aCallTreeHasTheWholeCostBelowMain(String loop, int jvms, long objects) throws Exception {
        CallTree tree = engine.tree(plan(loop), 100, new TreeShape(false, false, false), listener)
                .tree();

        assertThat(runs()).hasSize(jvms);
        assertThat(tree.total().blocks()).isEqualTo(objects);
        assertThat(tree.calls())
                .filteredOn(call -> call.caller() < 0)
                .map(call -> call.method().name())
                .containsExactly("main");
    }

    @Test
    void theLastPhaseOfALoopDoesNotStandForTheOthers() throws Exception {
        Cost cost = measure("phases", LineRun.ALWAYS);
        CallTree tree = engine.tree(plan("phases"), 100, new TreeShape(false, false, false), listener)
                .tree();

        assertThat(cost.lines().lines()).map(line -> line.place().method()).contains("buy", "sell");
        assertThat(tree.calls()).map(call -> call.method().name()).contains("buy", "sell");
    }

    @ParameterizedTest
    @CsvSource({"leaking, 400", "summing, 0"})
    void onlyTheMessageLoopKeepsItsVariablesAlive(String loop, long retained) throws Exception {
        assertThat(measure(loop, LineRun.NEVER).figures().steady().extra(LiveMemory.OBJECTS))
                .isEqualTo(retained);
    }

    @Test
    void theSnapshotsTakeNoneOfTheProgramsHashCodes() throws Exception {
        Run run = engine.trial(plan("hashing"), 200, listener);

        assertThat(run.activity().iterations()).map(LoopIterations::count).contains(50L);
    }

    @Test
    void theLocksOfAClassLoaderCostTheSameInAnyOrder() throws Exception {
        Map<MethodKey, Counts> forwards = ofHashTables(engine.trial(plan("forwards"), 1, listener));
        Map<MethodKey, Counts> backwards = ofHashTables(engine.trial(plan("backwards"), 1, listener));

        assertThat(forwards).isNotEmpty().isEqualTo(backwards);
    }

    private Cost measure(String loop, LineRun lines) throws Exception {
        RunSeries series = new RunSeries(List.of(1L, 100L, 200L), false, 1).withLines(lines);
        return engine.report(Request.unjudged(plan(loop), series), listener)
                .judged()
                .get(0)
                .cost();
    }

    private static ScenarioPlan plan(String loop) {
        Program program = new Program(List.of("-cp", CLASSES, MessageLoops.class.getName(), loop, "{n}"), folder);
        return new ScenarioPlan("loop", program, List.of(), List.of(), ThreadFilter.standard());
    }

    /** The number of messages in each JVM. */
    private List<Long> runs() {
        String start = "loop with ";
        return listener.events().stream()
                .filter(event -> event.startsWith(start))
                .map(event -> Long.valueOf(event.substring(start.length())))
                .toList();
    }

    private static Counts sumOfOwners(Cost cost) {
        return cost.lines().steady().owners().values().stream()
                .reduce(Counts.ZERO, Counts::plus)
                .exactPart();
    }

    private static Map<MethodKey, Counts> ofHashTables(Run run) {
        Map<MethodKey, Counts> methods = new TreeMap<>(run.whole().exactPart().methods());
        methods.keySet().removeIf(method -> !method.className().startsWith(ConcurrentHashMap.class.getName()));
        return methods;
    }
}
