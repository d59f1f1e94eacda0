package dev.postage.report.cli;

import dev.postage.report.bench.BenchSettings;
import dev.postage.report.bench.Capabilities;
import dev.postage.report.bench.ThroughputBenchmark;
import dev.postage.report.bench.result.Ledger;
import dev.postage.report.bench.result.Results;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.console.Console;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.PlainJvm;
import dev.postage.report.launch.TempFolder;
import dev.postage.report.measure.Broker;
import dev.postage.report.runs.Glob;
import dev.postage.report.verdict.ExitCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures throughput. */
@Command(
        name = "bench",
        description =
                "Measures how many messages a second a plain client, a library and a framework handle, and whether"
                        + " they differ. Takes six minutes, more with several kinds of queues.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  postage bench",
            "  postage bench --broker rabbitmq --scenario classic --json results.json",
            "  postage bench --from results.json --markdown throughput.md"
        })
final class BenchCommand implements Callable<Integer> {
    private static final int MOST_PREFETCH = 65_535;
    private static final int MOST_ROUNDS = 1_000;
    private static final int MOST_SECONDS = 600;

    private final Console console;
    private final Cleanup cleanup;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ConfigOptions source = new ConfigOptions();

    @Option(
            names = "--scenario",
            paramLabel = "GLOB",
            description =
                    "Kinds of queues to measure, by name; may be given several times. Default: all that the broker has,"
                            + " without 'codec-*'.")
    private List<String> scenarios = new ArrayList<>();

    @Option(
            names = "--rounds",
            paramLabel = "K",
            description = "How often each loop runs. Default: as often as fits into six minutes, 3 to 10 times.")
    private Optional<Integer> rounds = Optional.empty();

    @Option(
            names = "--seconds",
            paramLabel = "S",
            defaultValue = "5",
            description = "How long each run lasts at least. Default: ${DEFAULT-VALUE}; less is for trials.")
    private int seconds;

    @Option(
            names = "--prefetch",
            paramLabel = "P",
            defaultValue = "512",
            description = "How many messages may be on their way to the consumer. Default: ${DEFAULT-VALUE}.")
    private int prefetch;

    @Mixin
    private BenchOutputOptions output = new BenchOutputOptions();

    BenchCommand(Console console, Cleanup cleanup) {
        this.console = console;
        this.cleanup = cleanup;
    }

    @Override
    public Integer call() throws ConfigurationException, LaunchException, IOException, InterruptedException {
        if (output.readsOnly()) {
            output.writeRead(console);
            return ExitCode.WITHIN_LIMITS.code();
        }
        output.requireFolders(console);
        BenchSettings effort = effort();
        Configuration configuration = source.configuration(console);
        PlainJvm jvm = new PlainJvm(java(), console.environment(), TempFolder.make(cleanup));
        Broker broker = source.broker(configuration, spec.commandLine());
        measure(ThroughputStage.start(configuration, broker, jvm, cleanup, spec.commandLine()), effort);
        return (output.failed() ? ExitCode.FAILED : ExitCode.WITHIN_LIMITS).code();
    }

    private JavaHome java() {
        try {
            return JavaHome.choose(Optional.empty(), console.environment());
        } catch (LaunchException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage());
        }
    }

    private BenchSettings effort() {
        require("--prefetch", prefetch, MOST_PREFETCH);
        require("--seconds", seconds, MOST_SECONDS);
        rounds.ifPresent(wanted -> require("--rounds", wanted, MOST_ROUNDS));
        return new BenchSettings(rounds, seconds, prefetch);
    }

    private void require(String option, int found, int most) {
        if (found < 1 || found > most) {
            throw new ParameterException(
                    spec.commandLine(), option + " " + found + " found, expected a number from 1 to " + most);
        }
    }

    private void measure(ThroughputStage stage, BenchSettings effort)
            throws LaunchException, IOException, InterruptedException {
        Capabilities offer = stage.stage().offer();
        List<Capabilities.Scenario> chosen = chosen(offer.scenarios());
        Ledger ledger = new Ledger(stage.conditions(offer, effort));
        // Whatever ends the command, what was measured is written, once, and before the process ends.
        try (Cleanup.Held<Ledger> results = cleanup.hold(() -> ledger, this::write);
                BenchProgress progress = BenchProgress.of(console)) {
            new ThroughputBenchmark(stage.stage(), offer, effort, results.value(), progress).measure(chosen);
        }
    }

    private void write(Ledger ledger) {
        Optional<Results> results = ledger.results();
        if (results.isPresent()) {
            output.write(console, results.get());
        }
    }

    private List<Capabilities.Scenario> chosen(List<Capabilities.Scenario> all) {
        List<Capabilities.Scenario> chosen = all.stream()
                .filter(scenario -> scenarios.isEmpty()
                        ? scenario.usual()
                        : scenarios.stream().anyMatch(pattern -> new Glob(pattern).matches(scenario.name())))
                .toList();
        if (chosen.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--scenario " + String.join(" ", scenarios) + " fits none, this broker has "
                            + String.join(
                                    ", ",
                                    all.stream()
                                            .map(Capabilities.Scenario::name)
                                            .toList()));
        }
        return chosen;
    }
}
