package dev.postage.report.cli;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Baselines;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.console.Console;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.Broker;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.PlannedScenario;
import dev.postage.report.measure.Request;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.measure.StoppedException;
import dev.postage.report.output.ReportWriter;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.session.BaselineConditions;
import dev.postage.report.session.Requests;
import dev.postage.report.session.ScenarioSelection;
import dev.postage.report.session.Session;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code postage bench-code}: measures the scenarios of a configuration. */
@Command(
        name = "bench-code",
        description = "Measures the scenarios of postage.yaml: what one message costs each, steady and at the start.",
        footer = {
            "  postage bench-code",
            "  postage bench-code 2000 --scenario 'raw*' --broker rabbitmq",
            "  postage bench-code --save-baseline main",
            "  postage bench-code --baseline main --limit 'raw:instructions<=+0.2%%'",
            "  postage bench-code --json result.json"
        })
final class BenchCodeCommand extends LaunchingCommand {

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
        super(console, cleanup);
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
        ScenarioSelection selection = ScenarioSelection.all(configuration).matching(scenarios);
        Baselines baselines = Baselines.nextTo(configuration.file());
        List<ScopedLimit> limits = reporting.limits(selection.names());
        Optional<BaselineFile> baseline = reporting.baseline(baselines);
        Judge judge = new Judge(baseline, limits);
        BaselineConditions conditions = new BaselineConditions(baseline);
        Session session = jvmOptions.session(console, cleanup);
        RunSeries series = reporting.series(Requests.deliveries(messages.orElse(configuration.messages())), judge);
        Request request = selection.request(
                scenario -> planned(scenario, conditions, session.settings().clock()),
                series,
                jobs,
                judge,
                reporting.ratchet());
        Optional<Broker> broker = selection.brokerIfNeeded(source.broker());
        ReportWriter writer = reporting.writer(console, baselines);
        Engine engine = session.engine(configuration.timeLimit(), broker, judge.condition(Fingerprint.MODE));
        Report report = reportEvenIfStopped(session, engine, request);
        writer.write(report);
        return report;
    }

    private PlannedScenario planned(
            ConfiguredScenario configured, BaselineConditions conditions, Optional<Clock> clock) {
        PlannedScenario planned = configured.planned().withMetrics(reporting.metrics());
        return new PlannedScenario(
                planned.scenario(), conditions.in(planned.plan(), clock.or(configured::clock)), planned.limits());
    }

    /** After a signal, the scenarios that are done are written like a complete report. The signal decides the exit code. */
    private static Report reportEvenIfStopped(Session session, Engine engine, Request request)
            throws LaunchException, InterruptedException {
        try {
            return session.report(engine, request);
        } catch (StoppedException e) {
            return e.report();
        }
    }
}
