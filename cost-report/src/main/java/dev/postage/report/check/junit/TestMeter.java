package dev.postage.report.check.junit;

import dev.postage.report.cost.Cost;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.UserJdk;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.LineRun;
import dev.postage.report.measure.Listener;
import dev.postage.report.measure.Request;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.ScenarioResult;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Has the engine measure one test. Not thread-safe. */
public final class TestMeter implements TestCheck.Meter, Listener {
    private final Engine engine;
    private final ScenarioPlan plan;
    private final long messages;
    private final RunSeries series;
    private final Consumer<String> progress;
    private final InputReader inputs;
    private int jvms;
    private volatile List<String> lastLines = List.of();

    /** See {@link TestMeters#of}. */
    TestMeter(
            Engine engine,
            ScenarioPlan plan,
            long messages,
            TestMode mode,
            Consumer<String> progress,
            InputReader inputs) {
        this.inputs = inputs;
        this.engine = engine;
        this.plan = plan;
        this.messages = messages;
        this.series = mode == TestMode.PROVE
                ? new RunSeries(List.of(1L, messages, 2 * messages), false, 1)
                : RunSeries.inOneJvm(messages);
        this.progress = progress;
    }

    /**
     * Starts the shared JVM that a test is going to need, if any. Nothing of the test runs yet.
     *
     * @throws IOException if the baseline cannot be read
     */
    public void prepare(BaselinePolicy policy) throws LaunchException, IOException, InterruptedException {
        if (policy.mayShareJvm() && !needsOwnJvm()) {
            engine.prepareSharedJvm(plan.withOptions(policy.settings(policy.entry())));
        }
    }

    @Override
    public Optional<Cost> inSharedJvm(List<String> settings) throws LaunchException, InterruptedException {
        progress.accept("in a shared JVM");
        return engine.inSharedJvm(plan.withOptions(settings), messages);
    }

    @Override
    public ScenarioResult measure(List<String> settings, Function<Cost, Judged> judge, boolean confirm)
            throws LaunchException, InterruptedException {
        Request request = Request.unjudged(
                plan.withOptions(settings),
                confirm
                        ? series.withConfirmation().withLines(LineRun.ALWAYS)
                        : series.withLines(LineRun.AFTER_FAILURE));
        return engine.report(request, (cost, _) -> judge.apply(cost), this)
                .results()
                .getFirst();
    }

    @Override
    public Optional<TestInputs> inputs() {
        if (needsOwnJvm()) {
            // without inputs, a test shares no JVM or cached result
            return Optional.empty();
        }

        try {
            return Optional.of(inputs.of(plan.name().split("#", 2)[0], plan.program(), plan.inheritedOptions()));
        } catch (IOException _) {
            // the test's own JVM reports it, if it needs that file
            return Optional.empty();
        }
    }

    /**
     * Whether the test needs a JVM of its own. A request can run code that the test never refers to, and the same cost
     * at one size does not show that the class is the same.
     */
    private boolean needsOwnJvm() {
        return plan.rules().threads().namesRequests() || !plan.sizes().isEmpty();
    }

    @Override
    public String setup() {
        // jars are known by name and size, because their folders and dates differ between the jobs of a build server
        Stream<String> jars = Stream.concat(
                        Stream.of(System.getProperty("java.class.path")), plan.program().words().stream())
                .flatMap(word -> Stream.of(word.split(File.pathSeparator, -1)))
                .filter(entry -> entry.endsWith(".jar"))
                .map(File::new)
                .map(jar -> jar.getName() + " " + jar.length());
        Stream<String> counted = Stream.of(
                        UserJdk.current().identity(),
                        System.getProperty("os.name"),
                        plan.inheritedOptions(),
                        plan.rules().inside(),
                        plan.rules().clock(),
                        messages)
                .map(String::valueOf);
        return Stream.concat(counted, jars).collect(Collectors.joining("\n"));
    }

    /** The end of what the measured JVM printed, without the reason that the result repeats; empty unless it failed. */
    public List<String> lastLines() {
        return lastLines;
    }

    @Override
    public void runBegins(String scenario, long deliveries) {
        progress.accept("in a separate JVM, run " + ++jvms);
    }

    @Override
    public void failed(String scenario, List<String> lines) {
        lastLines = lines.stream()
                .filter(line -> !line.startsWith(ScenarioPlan.TEST_FAILURE))
                .toList();
    }
}
