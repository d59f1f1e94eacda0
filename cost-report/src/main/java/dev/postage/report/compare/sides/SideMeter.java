package dev.postage.report.compare.sides;

import dev.postage.report.compare.builds.Adjustments;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.console.ConsoleProgress;
import dev.postage.report.console.Session;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Broker;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.MessageCount;
import dev.postage.report.measure.Request;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.measure.timing.SecondOpinion;
import dev.postage.report.measure.timing.Subject;
import dev.postage.report.measure.timing.TimedProgram;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.runs.RunSet;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Measures either side of a comparison with the user's settings. Each measurement gets its own engine.
 *
 * @param series the runs of a program from the command line
 * @param messages the sizes of those runs
 * @param timed whether the scenarios of a project are also timed
 */
public record SideMeter(Session session, RunSeries series, MessageCount messages, boolean timed) {

    /**
     * Measures without checking any limit.
     *
     * @param printed gets what the program prints
     * @throws LaunchException when nothing can be measured; a program that fails is a result
     */
    public ScenarioResult measure(ScenarioPlan plan, ByteArrayOutputStream printed)
            throws LaunchException, InterruptedException {
        ScenarioResult result = measure(plan, series, printed);
        if (result instanceof Judged judged && mayHideLaterWork(judged.cost().runs())) {
            ScenarioResult check =
                    measure(plan, new RunSeries(series.deliveries(), false, 1), new ByteArrayOutputStream());
            // it lacks retained memory, so it only replaces the result if it has found a problem
            return check instanceof Judged other && !(other.verdict() instanceof Verdict.NotComparable)
                    ? result
                    : check;
        }
        return result;
    }

    private ScenarioResult measure(ScenarioPlan plan, RunSeries runs, ByteArrayOutputStream printed)
            throws LaunchException, InterruptedException {
        try (Engine engine = session.engine(new PrintStream(printed, true, StandardCharsets.UTF_8))) {
            return session.report(engine, Request.unjudged(plan, runs), messages, printed::reset)
                    .results()
                    .getFirst();
        }
    }

    /**
     * Only a smaller run with an end of its own can distinguish deferred work for the messages from a costly shutdown.
     */
    private static boolean mayHideLaterWork(RunSet runs) {
        long negligible = runs.steady().total().instructions() / NoiseThresholds.SHUTDOWN_WORK_DIVISOR;
        return runs.oneJvm()
                && runs.upper().middle().stream()
                        .anyMatch(middle -> middle.after().instructions() > negligible);
    }

    /** Work that needs an engine. */
    interface Task<T> {
        T run(Engine engine, ConsoleProgress progress) throws LaunchException, InterruptedException;
    }

    /** Activates a side, and runs a task with its broker and this time limit for each run. */
    <T> T run(Side side, Duration timeLimit, Task<T> task) throws LaunchException, IOException, InterruptedException {
        side.activation().run();
        Optional<Broker> broker = side.selection().brokerIfNeeded(Optional.empty());
        try (Engine engine = session.engine(timeLimit, broker, Optional.empty());
                ConsoleProgress progress = session.progress()) {
            return task.run(engine, progress);
        }
    }

    /**
     * Times scenarios uncounted, if the user asked for that.
     *
     * @return by name; empty if the user did not ask
     * @throws LaunchException if the JVM cannot be used; a program that fails is a result
     */
    public Map<String, TimedProgram> time(Side side) throws LaunchException, IOException, InterruptedException {
        if (!timed || side.cases().isEmpty()) {
            return Map.of();
        }
        session.step("timing " + side.name());
        return run(side, side.configuration().defaults().timeLimit(), (engine, progress) -> {
            Map<String, TimedProgram> programs = new HashMap<>();
            SecondOpinion opinion = new SecondOpinion(engine, progress);
            for (ConfiguredScenario scenario : side.cases()) {
                programs.put(scenario.name(), opinion.time(new Subject(scenario.plan(), 1)));
            }
            return programs;
        });
    }

    /**
     * A meter for a module, on the newest of its JDKs, which can run both sides. The user's own choice of a JDK wins.
     *
     * @param notes is told if the JDKs are different releases
     */
    public SideMeter onNewest(List<JavaHome> jdks, Consumer<String> notes) {
        if (jdks.isEmpty()) {
            return this;
        }
        JavaHome newest = Collections.max(jdks, Comparator.comparingInt(JavaHome::feature));
        Optional<Session> moved = session.on(newest);
        if (moved.isPresent() && jdks.stream().anyMatch(jdk -> jdk.feature() != newest.feature())) {
            notes.accept(Adjustments.bothRanOn(List.of(Integer.toString(newest.feature()))));
        }
        return new SideMeter(moved.orElse(session), series, messages, timed);
    }

    /**
     * The series with the fewest JVMs for these sizes. With a delivery point one JVM is enough, as long as the segments
     * of its run agree.
     */
    public static RunSeries quickestSeries(ScenarioPlan plan, List<Long> at) {
        boolean quick = plan.hasDeliveryPoint()
                && at.size() == 3
                && at.get(2) == 2 * at.get(1)
                && Long.toString(at.get(1)).matches("10+");
        return quick ? RunSeries.inOneJvm(at.get(1)) : new RunSeries(at, false, 1);
    }
}
