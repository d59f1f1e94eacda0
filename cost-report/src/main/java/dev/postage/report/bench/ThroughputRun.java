package dev.postage.report.bench;

import dev.postage.report.code.classpath.ClassPathDigest;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ThroughputPrograms;
import dev.postage.report.config.selection.ScenarioSelection;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.PlainJvm;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.RunningBroker;
import dev.postage.report.launch.process.ServiceProcess;
import dev.postage.report.measure.Broker;
import dev.postage.report.runs.Glob;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Starts the broker, the feeder and the consumer of a configuration, and measures their throughput.
 *
 * @param scenarios glob patterns for the kinds of queues; empty for the usual ones
 */
public record ThroughputRun(BenchSettings settings, List<String> scenarios, PlainJvm jvm, Cleanup cleanup) {

    /**
     * Measures. Whatever ends the command, the results so far are written exactly once before the process exits.
     *
     * @param broker the name or address that the user gave
     * @throws LaunchException if a program or the broker fails
     * @throws IOException if the consumer's class path cannot be read
     */
    public void measure(
            Configuration configuration,
            Optional<String> broker,
            Supplier<ThroughputProgress> display,
            Consumer<Results> writer)
            throws LaunchException, IOException, InterruptedException {

        Broker chosenBroker = ScenarioSelection.all(configuration).broker(broker);
        ThroughputPrograms programs = configuration
                .messaging()
                .throughput()
                .orElseThrow(() -> new UsageException(
                        configuration.file() + " has no 'throughput' section. Add one with a consumer and a feeder"));
        Testbed testbed = start(programs, chosenBroker);
        Capabilities capabilities = testbed.capabilities();
        List<Capabilities.Scenario> chosen = chosen(capabilities.scenarios());
        ThroughputRecorder ledger = new ThroughputRecorder(conditions(capabilities, programs.consumer()));
        try (Cleanup.Held<ThroughputRecorder> held =
                        cleanup.hold(() -> ledger, done -> done.results().ifPresent(writer));
                ThroughputProgress progress = display.get()) {
            new ThroughputBenchmark(testbed, capabilities, settings, held.value(), progress).measure(chosen);
        }
    }

    private Testbed start(ThroughputPrograms programs, Broker chosen) throws LaunchException, InterruptedException {
        RunningBroker broker = switch (chosen) {
            case Broker.Own own -> jvm.broker(own.name(), own.broker(), cleanup);
            case Broker.Address address -> RunningBroker.at(address.uri());
        };
        ServiceProcess feeder = jvm.client("the feeder", programs.feeder(), broker, cleanup);
        return new Testbed(jvm.client("the consumer", programs.consumer(), broker, cleanup), feeder, broker);
    }

    private List<Capabilities.Scenario> chosen(List<Capabilities.Scenario> all) {
        List<Capabilities.Scenario> chosen = all.stream()
                .filter(scenario -> scenarios.isEmpty()
                        ? scenario.usual()
                        : scenarios.stream().anyMatch(pattern -> new Glob(pattern).matches(scenario.name())))
                .toList();
        if (chosen.isEmpty()) {
            throw new UsageException("--scenario " + String.join(" ", scenarios)
                    + " matches no scenario. Available for this broker: "
                    + String.join(
                            ", ", all.stream().map(Capabilities.Scenario::name).toList()));
        }
        return chosen;
    }

    private Conditions conditions(Capabilities capabilities, Program consumer)
            throws IOException, InterruptedException {
        Capabilities.Versions versions = capabilities.versions();
        Conditions.Software software = new Conditions.Software(
                versions.jdk(),
                versions.product() + " " + versions.version(),
                versions.client(),
                ClassPathDigest.of(consumer.classPath()),
                MachineInfo.commit(consumer.directory()));
        return new Conditions(
                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                MachineInfo.facts(),
                software,
                capabilities.roundTripNs(),
                settings.prefetch(),
                settings.runSeconds());
    }
}
