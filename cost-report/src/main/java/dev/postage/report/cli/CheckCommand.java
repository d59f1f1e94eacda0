package dev.postage.report.cli;

import dev.postage.report.check.EditLoop;
import dev.postage.report.check.Job;
import dev.postage.report.check.WatchedJob;
import dev.postage.report.check.WrittenReport;
import dev.postage.report.cli.options.ConfigOptions;
import dev.postage.report.cli.options.JvmOptions;
import dev.postage.report.cli.options.ReportOptions;
import dev.postage.report.cli.options.WatchOption;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.selection.ScenarioSelection;
import dev.postage.report.console.Console;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code postage check}: measures the scenarios of a configuration. */
@Command(
        name = "check",
        aliases = "bench-code",
        description =
                "Measures the scenarios in postage.yaml and checks their limits. 'bench-code' is another name for this command.",
        footer = {
            "  postage check",
            "  postage check --watch",
            "  postage check --save-baseline main",
            "  postage check --baseline release",
            "  postage check --limit 'raw:instructions<=+0.2%%'",
            "  postage check 2000 --scenario 'raw*' --broker rabbitmq",
            "  postage check --json result.json"
        })
final class CheckCommand extends LaunchingCommand {

    @Parameters(
            arity = "0..1",
            paramLabel = "N",
            description = "The number of messages to measure, at least 2. Default: as configured.")
    private Optional<Long> messages = Optional.empty();

    @Mixin
    private ConfigOptions source = new ConfigOptions();

    @Option(
            names = "--scenario",
            paramLabel = "GLOB",
            description = "Scenarios to measure, by name; can be repeated. Default: all that are not marked 'default:"
                    + " false'.")
    private List<String> scenarios = new ArrayList<>();

    @Option(
            names = "--jobs",
            paramLabel = "J",
            description = "How many scenarios to measure in parallel. Default: as configured, otherwise one per"
                    + " processor, and at most 8 (1 with 'schema: 1').")
    private Optional<Integer> jobs = Optional.empty();

    @Mixin
    private WatchOption watch = new WatchOption();

    @Mixin
    private ReportOptions reporting = new ReportOptions();

    @Mixin
    private JvmOptions jvmOptions = new JvmOptions();

    CheckCommand(Console console, Cleanup cleanup) {
        super(console, cleanup);
    }

    @Override
    public Integer call() throws ConfigurationException, LaunchException, IOException, InterruptedException {
        String example = "postage count -- -cp app.jar com.example.Main {n}";
        reporting.markAsCheck();
        if (!watch.isSet()) {
            return written(example).document().exitCode();
        }
        Configuration first = source.configuration(console, example);
        return new EditLoop(
                        new WatchedJob(job(first), () -> job(source.configuration(console)), Optional.of(first.file())))
                .run();
    }

    /**
     * Measures, and writes the result wherever it was asked for.
     *
     * @param example what may be typed where there is no configuration
     */
    WrittenReport written(String example)
            throws ConfigurationException, LaunchException, IOException, InterruptedException {
        return job(source.configuration(console, example)).measure();
    }

    private Job job(Configuration configuration) throws ConfigurationException, LaunchException, IOException {
        ScenarioSelection selection = ScenarioSelection.all(configuration).matching(scenarios);
        return reporting
                .gate(jvmOptions.session(console, cleanup), selection)
                .job(selection, messages, jobs, source.broker());
    }
}
