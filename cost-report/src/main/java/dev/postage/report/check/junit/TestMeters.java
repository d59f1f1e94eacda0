package dev.postage.report.check.junit;

import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Mode;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.UserJdk;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.Setting;
import dev.postage.report.measure.runner.ResultCache;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Creates the meters of a test run. They have one engine, on the JDK that runs this command, and so share its JVMs. Not thread-safe. */
public final class TestMeters {
    private static final Duration TIME_LIMIT = Duration.ofMinutes(10);

    private final Map<String, String> environment;
    private final Cleanup cleanup;
    private final Consumer<String> progress;
    private final ResultCache results;
    private final InputReader inputs;
    private Optional<Engine> engine = Optional.empty();

    /**
     * Starts nothing yet.
     *
     * @param environment of this command
     * @param cleanup closes the engine
     * @param progress is told where a test is running, as in "in a shared JVM"
     */
    public TestMeters(Map<String, String> environment, Cleanup cleanup, Consumer<String> progress) {
        this.environment = environment;
        this.cleanup = cleanup;
        this.progress = progress;
        this.inputs = new InputReader(environment);
        this.results = new ResultCache(environment);
    }

    /**
     * The meter of one test.
     *
     * @param plan runs the test without options for assertions and locale
     * @param messages how many messages the steady cost is taken from
     * @throws LaunchException if programs cannot be measured on this JDK
     */
    public TestMeter of(ScenarioPlan plan, long messages, TestMode mode) throws LaunchException {
        if (engine.isEmpty()) {
            JavaHome home = UserJdk.current().measurable();
            Setting setting =
                    new Setting(Setting.jvm(home, Mode.quickest(home), environment), TIME_LIMIT, Optional.empty());
            engine = Optional.of(
                    cleanup.hold(() -> new Engine(setting), Engine::close).value());
        }
        return new TestMeter(engine.get(), plan, messages, mode, progress, inputs);
    }

    /** The check of one test, which may use the results that earlier builds have cached. */
    public TestCheck check(BaselinePolicy policy, TestMeter meter) {
        return new TestCheck(policy, meter, results);
    }
}
