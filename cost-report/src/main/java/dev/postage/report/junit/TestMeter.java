package dev.postage.report.junit;

import dev.postage.report.cost.Cost;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Mode;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.LineRun;
import dev.postage.report.measure.Listener;
import dev.postage.report.measure.Request;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.measure.Setting;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.ScenarioResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Has the engine measure one test, on the JDK that runs this command. Not thread-safe. */
public final class TestMeter implements BaselinePolicy.Meter, Listener {
    private static final Duration TIME_LIMIT = Duration.ofMinutes(10);

    private final ScenarioPlan plan;
    private final RunSeries series;
    private final Map<String, String> environment;
    private final Cleanup cleanup;
    private volatile List<String> lastLines = List.of();

    /**
     * Starts nothing yet.
     *
     * @param plan runs the test without options for assertions and locale
     * @param messages how many messages the steady cost is taken from
     * @param environment of this command
     */
    public TestMeter(
            ScenarioPlan plan, long messages, TestMode mode, Map<String, String> environment, Cleanup cleanup) {
        this.plan = plan;
        this.series = mode == TestMode.PROVE
                ? new RunSeries(List.of(1L, messages, 2 * messages), false, 1)
                : RunSeries.inOneJvm(messages);
        this.environment = environment;
        this.cleanup = cleanup;
    }

    @Override
    public ScenarioResult measure(List<String> settings, Function<Cost, Judged> judge, boolean confirm)
            throws LaunchException, InterruptedException {
        JavaHome home = JavaHome.choose(Optional.of(Path.of(System.getProperty("java.home"))), environment);
        Setting setting =
                new Setting(Setting.jvm(home, Mode.quickest(home), environment), TIME_LIMIT, Optional.empty());
        Request request = Request.unjudged(
                planWith(settings),
                confirm
                        ? series.withConfirmation().withLines(LineRun.ALWAYS)
                        : series.withLines(LineRun.AFTER_FAILURE));
        Engine engine = cleanup.hold(() -> new Engine(setting), Engine::close).value();
        return engine.report(request, (cost, noLimits) -> judge.apply(cost), this)
                .results()
                .get(0);
    }

    /** The settings follow the inherited options, so that they become conditions of the cost. */
    private ScenarioPlan planWith(List<String> settings) {
        Program program = plan.program();
        List<String> words = new ArrayList<>(program.words());
        words.addAll(plan.inherited(), settings);
        return plan.running(new Program(words, program.directory(), program.inputs()));
    }

    /** The end of what the measured JVM printed, without the reason that the result repeats; empty unless it failed. */
    public List<String> lastLines() {
        return lastLines;
    }

    @Override
    public void failed(String scenario, List<String> lines) {
        lastLines = lines.stream()
                .filter(line -> !line.startsWith(ScenarioPlan.TEST_FAILURE))
                .toList();
    }
}
