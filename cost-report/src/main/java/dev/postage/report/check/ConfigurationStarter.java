package dev.postage.report.check;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.check.starter.StarterConfiguration;
import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.config.ScenarioAppender;
import dev.postage.report.config.selection.Benchmarks;
import dev.postage.report.config.selection.Requests;
import dev.postage.report.config.selection.ScenarioSelection;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.Console;
import dev.postage.report.console.ResultWriter;
import dev.postage.report.console.Session;
import dev.postage.report.cost.Expectation;
import dev.postage.report.files.OutputFile;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.StartScript;
import dev.postage.report.launch.jmh.BenchmarkSuite;
import dev.postage.report.measure.LineRun;
import dev.postage.report.measure.MessageCount;
import dev.postage.report.measure.Request;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Measures a program, prints the result, and writes a baseline and a configuration whose limits the program
 * meets. An existing configuration gets one more scenario.
 */
public final class ConfigurationStarter {
    private static final String FILE = "postage.yaml";

    /** If one run took longer than this, the usual limit of a minute may be too short on a busier machine. */
    private static final Duration SLOW = Duration.ofSeconds(15);

    private final Session session;
    private final Console console;
    private final boolean strict;

    /** @param strict whether to write fixed limits, and a baseline that allows no further object */
    public ConfigurationStarter(Session session, boolean strict) {
        this.strict = strict;
        this.session = session;
        this.console = session.console();
    }

    /**
     * Writes {@code postage.yaml} and its baseline to the working directory, unless the numbers are not exact.
     *
     * @param given N, if the user has chosen it
     * @param force whether an existing file is replaced
     * @return the exit code
     * @throws ConfigurationException if nothing can be added to the existing file
     * @throws LaunchException if the JVM cannot be measured
     * @throws IOException if the file cannot be written
     */
    public int write(ScenarioPlan program, MessageCount usual, Optional<Long> given, boolean force)
            throws ConfigurationException, LaunchException, IOException, InterruptedException {
        Path file = target(program);
        Optional<ScenarioAppender> existing =
                Files.exists(file) && !force ? Optional.of(ScenarioAppender.of(file)) : Optional.empty();
        Optional<Configuration> configuration = existing.map(ScenarioAppender::configuration);
        ScenarioPlan plan = program.called(name(program, configuration));
        MessageCount messages =
                configuration.map(known -> messages(known, given)).orElse(usual);
        Baselines baselines = Baselines.nextTo(file);
        Optional<String> baseline =
                existing.isPresent() ? checkedBaseline(baselines) : Optional.of(Baselines.USUAL_NAME);
        if (baseline.isPresent()) {
            baselines.requireWritable(baseline.get());
        }
        long begin = System.nanoTime();
        Report report = new StaleClasses(session).marked(measure(plan, messages), List.of(plan));
        Duration each = Duration.ofNanos((System.nanoTime() - begin)
                / 4
                / (plan.isService() ? 1 : report.results().size()));
        ResultWriter writer = new ResultWriter(console, false);
        Result result = Result.of(report);
        writer.print(result, false);
        if (!report.results().stream()
                .allMatch(row -> row instanceof Judged judged && judged.verdict() instanceof Verdict.Pass)) {
            console.note(
                    FILE + " was not written, because these counts are not a reliable basis for limits: see above");
            return result.exitCode();
        }
        StarterConfiguration starter = new StarterConfiguration(
                plan,
                messages.length(),
                session.settings().clock(),
                report.judged().stream().map(Judged::cost).toList(),
                strict || baseline.isEmpty());
        boolean slow = each.compareTo(SLOW) > 0 && !plan.isService();
        // someone may have edited or created the file during the measurement
        boolean adds = Files.exists(file) && !force;
        String text = adds ? ScenarioAppender.of(file).with(starter.addedEntry()) : starter.text(slow);
        ScenarioAppender.requireValid(file, text);
        OutputFile.write(file, text);
        if (baseline.isPresent()) {
            new CheckWriter(writer, baselines, Optional.empty(), false, false, Optional.of(strict), List.of())
                    .save(report, baseline.get(), Set.of());
        }
        console.err()
                .println((adds ? "Added '" + plan.name() + "' to " : "Wrote ") + FILE + ". Commit it"
                        + (baseline.isPresent() ? " with the baseline" : "")
                        + ", and run 'postage check' after a change.");
        List<String> variables = starter.variables();
        if (!variables.isEmpty()) {
            console.say("Values that could be secrets were left out. First export " + String.join(", ", variables)
                    + ", or write the harmless ones into the file.");
        }
        List<String> doubtful = starter.doubtful();
        if (!doubtful.isEmpty()) {
            console.say("Before you commit, check that these are not passwords: " + String.join(", ", doubtful)
                    + ". To read one from a variable, write {env:NAME} in its place.");
        }
        return ExitCode.WITHIN_LIMITS.code();
    }

    /** Another way to run the same class gets a number. */
    private static String name(ScenarioPlan plan, Optional<Configuration> configuration) {
        if (BenchmarkSuite.isStartedBy(plan.program())) {
            return plan.name();
        }
        String usual = StarterConfiguration.scenarioName(plan);
        Map<String, ScenarioPlan> taken = new HashMap<>();
        configuration.ifPresent(known -> known.scenarios().forEach(each -> taken.put(each.name(), each.plan())));
        String name = usual;
        for (int number = 2; taken.containsKey(name); number++) {
            if (isSame(taken.get(name), plan)) {
                throw new UsageException(FILE + " already has this program, as the scenario '" + name
                        + "'. To measure it again, run 'postage check'");
            }
            name = usual + "-" + number;
        }
        return name;
    }

    private static boolean isSame(ScenarioPlan one, ScenarioPlan other) {
        JavaArguments first = new JavaArguments(one.program().words());
        JavaArguments second = new JavaArguments(other.program().words());
        return first.entry().equals(second.entry())
                && first.arguments().equals(second.arguments())
                && first.otherOptions().equals(second.otherOptions())
                && one.program().inputs().equals(other.program().inputs())
                && one.sizes().values().equals(other.sizes().values())
                && one.load().equals(other.load())
                && one.rules().inside().equals(other.rules().inside());
    }

    /** The number of messages for a new scenario. All scenarios of a file have the same N. */
    private static MessageCount messages(Configuration configuration, Optional<Long> given) {
        long messages = configuration.defaults().messages();
        if (given.isPresent() && given.get() != messages) {
            throw new UsageException(
                    "all scenarios of " + FILE + " run with " + messages + " messages. Leave out --at");
        }
        return MessageCount.exactly(Requests.deliveries(messages));
    }

    /** The baseline that {@code check} would take. A new one would lack the other scenarios, and so fail them. */
    private static Optional<String> checkedBaseline(Baselines baselines) throws IOException {
        List<String> names = baselines.names();
        return names.stream()
                .filter(name -> names.size() == 1 || name.equals(Baselines.USUAL_NAME))
                .findFirst();
    }

    private Report measure(ScenarioPlan plan, MessageCount messages) throws LaunchException, InterruptedException {
        RunSeries series = new RunSeries(messages.deliveries(), false, 1)
                .withConfirmation()
                .withCompiledCode()
                .withLines(LineRun.ALWAYS);
        if (!BenchmarkSuite.isStartedBy(plan.program())) {
            return session.report(session.engine(), Request.unjudged(session.timed(plan), series), messages, () -> {});
        }
        ScenarioSelection cases =
                Benchmarks.selection(Benchmarks.cases(session.timed(plan), console::note), Expectation.OPEN);
        return session.report(
                session.engine(cases.configuration().defaults().timeLimit(), Optional.empty(), Optional.empty()),
                cases.request(ConfiguredScenario::planned, series, Optional.empty(), Judge.withoutBaseline(), false));
    }

    private Path target(ScenarioPlan plan) throws IOException {
        JavaArguments java = new JavaArguments(plan.program().words());
        if (java.jar().isEmpty()
                && StartScript.of(plan.program()).isEmpty()
                && (java.mainClass().isEmpty() || java.classPath().isEmpty())) {
            throw new UsageException(
                    "a configuration can only describe programs that are started with -cp PATH MAIN, -jar FILE or a script");
        }
        Path file = console.directory().resolve(FILE);
        OutputFile.require(file);
        return file;
    }
}
