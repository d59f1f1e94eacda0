package dev.postage.report.compare.sides;

import dev.postage.report.compare.builds.Adjustments;
import dev.postage.report.cli.session.ConsoleProgress;
import dev.postage.report.cli.session.JvmSettings;
import dev.postage.report.config.selection.Requests;
import dev.postage.report.config.selection.ScenarioSelection;
import dev.postage.report.cli.session.Session;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.Owners;
import dev.postage.report.document.text.IncomparabilityFormatter;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.LineRun;
import dev.postage.report.measure.MessageCount;
import dev.postage.report.measure.PlannedScenario;
import dev.postage.report.measure.Request;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.measure.StartupLines;
import dev.postage.report.measure.heap.LeakFinder;
import dev.postage.report.measure.timing.SecondOpinion;
import dev.postage.report.measure.timing.Subject;
import dev.postage.report.measure.timing.TimedProgram;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Measures either side of an upgrade with the user's settings. Each measurement gets its own engine.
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
        try (Engine engine = session.engine(new PrintStream(printed, true, StandardCharsets.UTF_8))) {
            return session.report(engine, Request.unjudged(plan, series), messages, printed::reset)
                    .results()
                    .get(0);
        }
    }

    /**
     * Charges a cost to source lines.
     *
     * @param classes the packages and classes whose lines are charged
     * @throws LaunchException if the JVM cannot be measured; a program that fails is a result
     */
    public LineCosts lines(ScenarioPlan plan, Cost cost, List<String> classes) throws LaunchException, InterruptedException {
        try (Engine engine = session.engine();
                ConsoleProgress progress = session.progress()) {
            progress.begins((plan.hasDeliveryPoint() ? 1 : 2)
                    * (1 + plan.sizes().smaller().size()));
            return engine.lines(plan, cost, classes, Owners.standard(), progress);
        }
    }

    /**
     * Adds the lines of the cold start to those that a cost has.
     *
     * @throws LaunchException if the JVM cannot be measured; a program that fails is a result
     */
    public LineCosts coldLines(ScenarioPlan plan, Cost cost, List<String> classes)
            throws LaunchException, InterruptedException {
        return coldLines(session.engine(), plan, cost, classes);
    }

    private LineCosts coldLines(Engine engine, ScenarioPlan plan, Cost cost, List<String> classes)
            throws InterruptedException {
        try (engine;
                ConsoleProgress progress = session.progress()) {
            progress.begins(1);
            return StartupLines.measure(engine, plan, cost, classes, progress);
        }
    }

    /**
     * Measures without checking any limit.
     *
     * @throws LaunchException when nothing can be measured; a program that fails is a result
     */
    public Report measure(Configuration configuration, List<ConfiguredScenario> scenarios, LineRun lines)
            throws LaunchException, InterruptedException {
        ScenarioSelection selection = new ScenarioSelection(configuration, scenarios);
        RunSeries configured = new RunSeries(Requests.deliveries(configuration.messages()), false, 1).withLines(lines);
        Request request =
                selection.request(this::withoutLimits, configured, Optional.empty(), Judge.withoutBaseline(), false);
        try (Engine engine = engine(selection)) {
            return session.report(engine, request);
        }
    }

    /**
     * Finds what holds the memory, if a limit on retained memory is broken.
     *
     * @param selection the scenario of a project, for its broker and time limit; empty for a program from the command line
     * @throws LaunchException if the JVM cannot be measured; a program that fails is a result
     */
    private Judged withLeaks(Judged judged, ScenarioPlan plan, Optional<ScenarioSelection> selection)
            throws LaunchException, InterruptedException {
        if (!LeakFinder.isFor(judged)) {
            return judged;
        }
        try (Engine engine = selection.isPresent() ? engine(selection.get()) : session.engine();
                ConsoleProgress progress = session.progress()) {
            progress.begins(plan.isService() ? 1 : 2);
            return engine.withLeaks(judged, plan, progress);
        }
    }

    /** The same for a program from the command line. */
    public Judged withLeaks(Judged judged, ScenarioPlan plan) throws LaunchException, InterruptedException {
        return withLeaks(judged, plan, Optional.empty());
    }

    /** The same for a scenario of a project, which also gets the lines of its cold start if that has grown. */
    public Judged explained(Judged judged, Configuration configuration) throws LaunchException, InterruptedException {
        for (ConfiguredScenario scenario : configuration.scenarios()) {
            if (scenario.name().equals(judged.scenario())) {
                ScenarioPlan plan = withoutLimits(scenario).plan();
                ScenarioSelection selection = new ScenarioSelection(configuration, List.of(scenario));
                Judged withCold = StartupLines.areNeededFor(judged)
                        ? judged.withLines(coldLines(engine(selection), plan, judged.cost(), List.of()))
                        : judged;
                return withLeaks(withCold, plan, Optional.of(selection));
            }
        }
        return judged;
    }

    /**
     * Times scenarios uncounted, if the user asked for that.
     *
     * @return by name; empty if the user did not ask
     * @throws LaunchException if the JVM cannot be used; a program that fails is a result
     */
    public Map<String, TimedProgram> time(Configuration configuration, List<ConfiguredScenario> scenarios)
            throws LaunchException, InterruptedException {
        Map<String, TimedProgram> programs = new HashMap<>();
        if (!timed || scenarios.isEmpty()) {
            return programs;
        }
        try (Engine engine = engine(new ScenarioSelection(configuration, scenarios));
                ConsoleProgress progress = session.progress()) {
            SecondOpinion opinion = new SecondOpinion(engine, progress);
            for (ConfiguredScenario scenario : scenarios) {
                programs.put(scenario.name(), opinion.time(new Subject(scenario.plan(), 1)));
            }
        }
        return programs;
    }

    /**
     * A meter for a module, on the newest of its JDKs, which can run both sides. The user's own choice of a JDK wins.
     *
     * @param notes is told if the JDKs are different releases
     */
    public SideMeter onNewest(List<JavaHome> jdks, Consumer<String> notes) {
        JvmSettings asked = session.settings();
        if (asked.java().isPresent() || jdks.isEmpty()) {
            return this;
        }
        JavaHome newest = Collections.max(jdks, Comparator.comparingInt(JavaHome::feature));
        if (jdks.stream().anyMatch(jdk -> jdk.feature() != newest.feature())) {
            notes.accept(Adjustments.bothRanOn(List.of(Integer.toString(newest.feature()))));
        }
        JvmSettings settings = new JvmSettings(
                asked.mode(), Optional.of(newest.home()), asked.timeLimit(), asked.clock(), asked.showsOutput());
        return new SideMeter(new Session(settings, session.console(), session.cleanup()), series, messages, timed);
    }

    /** A meter that measures this program in as few JVMs as possible. */
    public SideMeter quickest(ScenarioPlan plan) {
        return new SideMeter(session, quickestSeries(plan, messages.deliveries()), messages, timed);
    }

    /** With a delivery point one JVM is enough, as long as the segments of its run agree. */
    public static RunSeries quickestSeries(ScenarioPlan plan, List<Long> at) {
        boolean quick = plan.hasDeliveryPoint()
                && at.size() == 3
                && at.get(2) == 2 * at.get(1)
                && Long.toString(at.get(1)).matches("10+");
        return quick ? RunSeries.inOneJvm(at.get(1)) : new RunSeries(at, false, 1);
    }

    private Engine engine(ScenarioSelection selection) throws LaunchException {
        return session.engine(
                selection.configuration().timeLimit(), selection.brokerIfNeeded(Optional.empty()), Optional.empty());
    }

    private PlannedScenario withoutLimits(ConfiguredScenario configured) {
        ScenarioPlan plan = configured.clock().map(configured.plan()::timed).orElse(configured.plan());
        return new PlannedScenario(configured.scenario(), session.timed(plan), List.of());
    }

    /** Explains why the numbers of a result must not be compared, and which options help. */
    public List<String> obstacles(Judged result) {
        return result.verdict() instanceof Verdict.NotComparable verdict
                ? verdict.obstacles().stream()
                        .flatMap(obstacle -> IncomparabilityFormatter.lines(obstacle, "").stream())
                        .toList()
                : List.of();
    }

    /** The JDK that runs the program. */
    public Path javaHome() {
        return Session.java(session.settings().java(), session.console()).home();
    }
}
