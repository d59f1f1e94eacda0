package dev.postage.report.cli;

import dev.postage.report.check.ConfigurationStarter;
import dev.postage.report.cli.options.JvmOptions;
import dev.postage.report.cli.options.LoadOptions;
import dev.postage.report.cli.options.MetricIdConverter;
import dev.postage.report.cli.options.ProgramOptions;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.Console;
import dev.postage.report.cost.MetricId;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.jmh.BenchmarkSuite;
import dev.postage.report.measure.MessageCount;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code postage init}: writes a program's first configuration. */
@Command(
        name = "init",
        description = "Measures a program, and writes a postage.yaml and a first baseline for it. Later checks fail"
                + " if a message costs more.",
        customSynopsis = "postage init [OPTIONS] -- PROGRAM",
        footer = {
            "  postage init -- -cp target/classes com.example.Import {n}",
            "  postage init --replay rows.csv --delivery 'shop.Import#row' -- -cp app.jar",
            "  postage init --delivery 'com.example.Import#row' -- -jar app.jar --rows={n}"
        })
final class InitCommand extends LaunchingCommand {

    @Option(names = "--force", description = "Overwrite an existing postage.yaml, instead of adding a scenario to it.")
    private boolean force;

    @Option(
            names = "--strict",
            description = "Also write fixed limits, and fail on one more object instead of 2 %% more.")
    private boolean strict;

    @Option(
            names = "--metric",
            paramLabel = "METRIC",
            converter = MetricIdConverter.class,
            description = "Also count this METRIC, and list it in postage.yaml without a limit; can be repeated.")
    private List<MetricId> metrics = new ArrayList<>();

    @Mixin
    private ProgramOptions program = new ProgramOptions();

    @Mixin
    @SuppressWarnings("UnusedVariable") // ProgramOptions finds it through picocli
    private LoadOptions load = new LoadOptions();

    @Mixin
    private JvmOptions jvmOptions = new JvmOptions();

    @Parameters(
            arity = "0..*",
            paramLabel = "PROGRAM",
            description = "The arguments that you would pass to 'java' (-cp PATH MAIN ... or -jar FILE ...), with {n}"
                    + " for the number of messages.")
    private List<String> words = new ArrayList<>();

    InitCommand(Console console, Cleanup cleanup) {
        super(console, cleanup);
    }

    @Override
    public Integer call() throws ConfigurationException, LaunchException, IOException, InterruptedException {
        ScenarioPlan plan = program.plan(words, console).withMetrics(MetricId.requested(metrics));
        if (BenchmarkSuite.isStartedBy(plan.program()) && program.givenMiddle().isPresent()) {
            throw new UsageException(
                    "--at cannot be saved for benchmarks, because each gets its own number of operations. Leave it out");
        }
        // a configuration can only describe runs of 1, N and 2N
        MessageCount messages = program.givenMiddle()
                .map(given -> MessageCount.exactly(List.of(1L, given, 2 * given)))
                .orElseGet(program::messages);
        return new ConfigurationStarter(jvmOptions.session(console, cleanup), strict)
                .write(plan, messages, program.givenMiddle(), force);
    }
}
