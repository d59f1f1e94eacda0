package dev.postage.report.cli;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.console.Console;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Scenario;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.Broker;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.PlannedScenario;
import dev.postage.report.measure.Request;
import dev.postage.report.measure.StoppedException;
import dev.postage.report.output.ReportWriter;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Measures configured scenarios. */
@Command(
        name = "bench-code",
        description = "Measures the scenarios of postage.yaml: what one message costs each, steady and at the start.",
        mixinStandardHelpOptions = true,
        footer = {
            "  postage bench-code",
            "  postage bench-code 2000 --scenario 'raw*' --broker rabbitmq",
            "  postage bench-code --save-baseline main",
            "  postage bench-code --baseline main --limit 'raw:instructions<=+0.2%%'",
            "  postage bench-code --json result.json"
        })
final class BenchCodeCommand implements Callable<Integer> {
    private final Console console;
    private final Cleanup cleanup;

    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "0..1",
            paramLabel = "N",
            description = "How many messages the cost is taken over, at least 2. Default: that of the configuration.")
    private Optional<Long> messages = Optional.empty();

    @Mixin
    private ConfigOptions source = new ConfigOptions();

    @Option(
            names = "--scenario",
            paramLabel = "GLOB",
            description = "Scenarios to measure, by name; may be given several times. Default: all but those with"
                    + " 'default: false' in the configuration.")
    private List<String> scenarios = new ArrayList<>();

    @Option(
            names = "--jobs",
            paramLabel = "J",
            description = "How many scenarios are measured at once. Default: that of the configuration, else one"
                    + " for each processor; 1 with 'schema: 1'.")
    private Optional<Integer> jobs = Optional.empty();

    @Mixin
    private ReportOptions reporting = new ReportOptions();

    @Mixin
    private JvmOptions jvmOptions = new JvmOptions();

    BenchCodeCommand(Console console, Cleanup cleanup) {
        this.console = console;
        this.cleanup = cleanup;
    }

    @Override
    public Integer call() throws ConfigurationException, LaunchException, IOException, InterruptedException {
        return written("postage count -- -cp app.jar com.example.Main {n}")
                .exitCode()
                .code();
    }

    /**
     * Measures, and writes the result wherever it was asked for.
     *
     * @param example what may be typed where there is no configuration
     */
    Report written(String example) throws ConfigurationException, LaunchException, IOException, InterruptedException {
        Configuration configuration = source.configuration(console, example);
        List<ConfiguredScenario> chosen =
                new Choice(spec.commandLine()).scenarios(configuration.scenarios(), scenarios);
        Baselines baselines = Baselines.nextTo(configuration.file());
        Request request = request(configuration, chosen, baselines);
        Optional<Broker> broker = source.broker(configuration, chosen, spec.commandLine());
        ReportWriter writer = reporting.writer(console, baselines);
        Engine engine = jvmOptions.engine(
                console, configuration.timeLimit(), broker, request.judge().condition(Fingerprint.MODE), cleanup);
        Report report = measured(engine, request);
        writer.write(report);
        return report;
    }

    private Request request(Configuration configuration, List<ConfiguredScenario> chosen, Baselines baselines)
            throws IOException {
        Choice choice = new Choice(spec.commandLine());
        Judge judge = reporting.judge(
                baselines, chosen.stream().map(ConfiguredScenario::name).toList());
        BaselineConditions conditions = BaselineConditions.of(spec, baselines);
        Request request = new Request(
                chosen.stream().map(scenario -> planned(scenario, conditions)).toList(),
                reporting.series(choice.deliveries(messages.orElse(configuration.messages())), judge),
                choice.jobs(jobs.orElse(configuration.jobs())),
                configuration.owners(),
                judge,
                reporting.ratchet());
        return jobs.isEmpty() ? DefaultParallelism.byDefault(request, configuration) : request;
    }

    private PlannedScenario planned(ConfiguredScenario configured, BaselineConditions conditions) {
        PlannedScenario planned = configured.planned().withMetrics(reporting.metrics());
        return new PlannedScenario(
                scenario(planned.scenario()),
                conditions.in(planned.plan(), jvmOptions.clock().or(configured::clock)),
                planned.limits());
    }

    /** A proof demands exact numbers of what may vary otherwise. */
    private Scenario scenario(Scenario scenario) {
        return reporting.prove() && scenario.expectation() == Expectation.OPEN
                ? new Scenario(scenario.name(), Expectation.EXACT, scenario.placement())
                : scenario;
    }

    /** What is there when a signal comes is written like a whole report; the exit code is that of the signal. */
    private Report measured(Engine engine, Request request) throws LaunchException, InterruptedException {
        try (ConsoleProgress progress = jvmOptions.progress(console)) {
            return engine.report(request, progress);
        } catch (StoppedException e) {
            return e.report();
        }
    }
}
