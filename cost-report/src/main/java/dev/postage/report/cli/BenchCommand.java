package dev.postage.report.cli;

import dev.postage.report.bench.BenchSettings;
import dev.postage.report.bench.run.ThroughputRun;
import dev.postage.report.bench.run.ThroughputWriter;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.console.Console;
import dev.postage.report.console.UsageException;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.verdict.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code postage bench}: measures throughput. */
@Command(
        name = "bench",
        description =
                "Measures how many messages a second a plain client, a library and a framework handle, and whether"
                        + " they differ. Takes six minutes, more with several kinds of queues.",
        footer = {
            "  postage bench",
            "  postage bench --broker rabbitmq --scenario classic --json results.json",
            "  postage bench --from results.json --markdown throughput.md"
        })
final class BenchCommand extends LaunchingCommand {
    private static final int MAX_PREFETCH = 65_535;
    private static final int MAX_ROUNDS = 1_000;
    private static final int MAX_SECONDS = 600;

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

    @Option(names = "--json", paramLabel = "FILE", description = "Writes all samples and what follows from them.")
    private Optional<Path> json = Optional.empty();

    @Option(names = "--markdown", paramLabel = "FILE", description = "Writes a page with tables and a chart.")
    private Optional<Path> markdown = Optional.empty();

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description = "Measures nothing and shows what --json has written; may be given several times.")
    private List<Path> from = new ArrayList<>();

    BenchCommand(Console console, Cleanup cleanup) {
        super(console, cleanup);
    }

    @Override
    public Integer call() throws ConfigurationException, LaunchException, IOException, InterruptedException {
        ThroughputWriter writer = new ThroughputWriter(console, json, markdown);
        if (from.isEmpty()) {
            console.requireWritable(List.of(json, markdown));
            new ThroughputRun(settings(), scenarios, console, cleanup)
                    .measure(source.configuration(console), source.broker(), writer);
        } else if (json.isEmpty()) {
            writer.writeSaved(from);
        } else {
            throw new UsageException(
                    "--json cannot be combined with --from, which measures nothing: use --markdown or leave it out");
        }
        return (writer.failed() ? ExitCode.FAILED : ExitCode.WITHIN_LIMITS).code();
    }

    private BenchSettings settings() {
        UsageException.requireRange("--prefetch", prefetch, 1, MAX_PREFETCH);
        UsageException.requireRange("--seconds", seconds, 1, MAX_SECONDS);
        rounds.ifPresent(wanted -> UsageException.requireRange("--rounds", wanted, 1, MAX_ROUNDS));
        return new BenchSettings(rounds, seconds, prefetch);
    }
}
