package dev.postage.report.cli;

import dev.postage.report.console.Console;
import dev.postage.report.cost.MetricId;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.starter.ConfigurationStarter;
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
        description =
                "Measures a program and writes postage.yaml for it, with limits that hold today and break when a message"
                        + " makes one object more.",
        customSynopsis = "postage init [OPTIONS] -- PROGRAM",
        footer = {
            "  postage init -- -cp target/classes com.example.Import {n}",
            "  postage init --delivery 'com.example.Import#row' -- -jar app.jar --rows={n}"
        })
final class InitCommand extends LaunchingCommand {

    @Option(names = "--force", description = "Replace a postage.yaml that is there.")
    private boolean force;

    @Option(
            names = "--metric",
            paramLabel = "METRIC",
            converter = MetricIdConverter.class,
            description =
                    "Also count this METRIC, and list it in postage.yaml without a limit; may be given several times.")
    private List<MetricId> metrics = new ArrayList<>();

    @Mixin
    private ProgramOptions program = new ProgramOptions();

    @Mixin
    private JvmOptions jvmOptions = new JvmOptions();

    @Parameters(
            arity = "0..*",
            paramLabel = "PROGRAM",
            description =
                    "What you type after 'java', with {n} for the number of messages: -cp PATH MAIN, or -jar FILE, and arguments.")
    private List<String> words = new ArrayList<>();

    InitCommand(Console console, Cleanup cleanup) {
        super(console, cleanup);
    }

    @Override
    public Integer call() throws LaunchException, IOException, InterruptedException {
        ScenarioPlan plan = program.plan(words, console).withMetrics(MetricId.requested(metrics));
        return new ConfigurationStarter(jvmOptions.session(console, cleanup)).write(plan, program.middle(), force);
    }
}
