package dev.postage.report.cli;

import dev.postage.report.bench.BenchSettings;
import dev.postage.report.bench.Capabilities;
import dev.postage.report.bench.Testbed;
import dev.postage.report.bench.result.Conditions;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ThroughputPrograms;
import dev.postage.report.launch.ClassPathDigest;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.PlainJvm;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.ServiceProcess;
import dev.postage.report.measure.Broker;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * The programs of throughput runs, started, with what results say of them.
 *
 * @param stage where runs are made
 * @param consumer the program that is timed
 */
record ThroughputStage(Testbed stage, Program consumer) {
    /** A RabbitMQ node takes 16 s under load. */
    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    /**
     * Starts them.
     *
     * @throws LaunchException when one of them does not get ready
     */
    static ThroughputStage start(
            Configuration configuration, Broker choice, PlainJvm jvm, Cleanup cleanup, CommandLine line)
            throws LaunchException, InterruptedException {
        ThroughputPrograms programs = configuration
                .throughput()
                .orElseThrow(() -> new ParameterException(
                        line,
                        "no key 'throughput' found in " + configuration.file()
                                + ", expected one with a consumer and a feeder: add it"));
        Optional<ServiceProcess> broker = Optional.empty();
        String uri;
        if (choice instanceof Broker.Own own) {
            ServiceProcess started = jvm.service("the broker '" + own.name() + "'", own.broker(), START_LIMIT, cleanup);
            broker = Optional.of(started);
            uri = started.greeting();
        } else {
            uri = ((Broker.Address) choice).uri();
        }
        Map<String, String> address = Map.of(ScenarioPlan.BROKER, uri);
        ServiceProcess feeder = jvm.service("the feeder", programs.feeder().filled(address), START_LIMIT, cleanup);
        ServiceProcess consumer =
                jvm.service("the consumer", programs.consumer().filled(address), START_LIMIT, cleanup);
        return new ThroughputStage(new Testbed(consumer, feeder, broker), programs.consumer());
    }

    /**
     * What results depend on.
     *
     * @throws IOException when a file of the class path cannot be read
     */
    Conditions conditions(Capabilities offer, BenchSettings effort) throws IOException, InterruptedException {
        return new Conditions(
                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                MachineInfo.facts(),
                offer.jdk(),
                offer.product() + " " + offer.version(),
                offer.client(),
                ClassPathDigest.of(consumer),
                MachineInfo.commit(consumer.directory()),
                offer.roundTripNs(),
                effort.prefetch(),
                effort.runSeconds());
    }
}
