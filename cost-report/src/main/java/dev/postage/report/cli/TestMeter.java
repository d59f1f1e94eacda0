package dev.postage.report.cli;

import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Scenario;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Mode;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.Listener;
import dev.postage.report.measure.PlannedScenario;
import dev.postage.report.measure.Request;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.measure.Setting;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.ScenarioResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Has the engine measure one test, and checks the limits that need no baseline. Threads: one. */
final class TestMeter implements Listener {
    private static final Duration TIME_LIMIT = Duration.ofMinutes(10);

    private final TestRequest asked;
    private final Console console;
    private final Cleanup cleanup;
    private volatile List<String> lastLines = List.of();

    TestMeter(TestRequest asked, Console console, Cleanup cleanup) {
        this.asked = asked;
        this.console = console;
        this.cleanup = cleanup;
    }

    /**
     * @param settings JVM options for assertions and locale
     * @param forBaseline whether a second JVM has to confirm the cost
     */
    ScenarioResult measure(List<String> settings, boolean forBaseline)
            throws LaunchException, IOException, InterruptedException {
        ScenarioPlan plan = asked.plan(settings, console.environment());
        JavaHome home = JavaHome.choose(Optional.of(Path.of(System.getProperty("java.home"))), console.environment());
        Setting setting = new Setting(
                Setting.jvm(home, Mode.quickest(home), console.environment()), TIME_LIMIT, Optional.empty());
        List<Limit> fixed =
                asked.limits().stream().filter(limit -> !limit.needsBaseline()).toList();
        RunSeries series = asked.proves()
                ? new RunSeries(List.of(1L, asked.messages(), 2 * asked.messages()), false, 1)
                : RunSeries.inOneJvm(asked.messages());
        Request request = new Request(
                List.of(new PlannedScenario(Scenario.of(plan.name(), Expectation.OPEN), plan, fixed)),
                forBaseline ? series.withConfirmation() : series,
                1,
                Owners.standard(),
                new Judge(Optional.empty(), List.of()),
                false);
        Engine engine = cleanup.hold(() -> new Engine(setting), Engine::close).value();
        return engine.report(request, this).results().get(0);
    }

    /** The end of what the measured JVM printed, without the reason that the result repeats; empty unless it failed. */
    List<String> lastLines() {
        return lastLines;
    }

    @Override
    public void failed(String scenario, List<String> lines) {
        lastLines = lines.stream()
                .filter(line -> !line.startsWith(ScenarioPlan.TEST_FAILURE))
                .toList();
    }
}
