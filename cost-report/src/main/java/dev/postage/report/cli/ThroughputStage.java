package dev.postage.report.cli;

import dev.postage.report.bench.BenchSettings;
import dev.postage.report.bench.Capabilities;
import dev.postage.report.bench.Testbed;
import dev.postage.report.bench.result.Conditions;
import dev.postage.report.broker.RunningBroker;
import dev.postage.report.classpath.ClassPath;
import dev.postage.report.classpath.ClassPathDigest;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ThroughputPrograms;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.PlainJvm;
import dev.postage.report.launch.Program;
import dev.postage.report.measure.Broker;
import dev.postage.report.process.ServiceProcess;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * The programs of throughput runs, started, with what results say of them.
 *
 * @param stage where runs are made
 * @param consumer the program that is timed
 */
record ThroughputStage(Testbed stage, Program consumer) {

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
        RunningBroker broker = choice instanceof Broker.Own own
                ? jvm.broker(own.name(), own.broker(), cleanup)
                : RunningBroker.at(((Broker.Address) choice).uri());
        ServiceProcess feeder = jvm.client("the feeder", programs.feeder(), broker, cleanup);
        ServiceProcess consumer = jvm.client("the consumer", programs.consumer(), broker, cleanup);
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
                ClassPathDigest.of(ClassPath.of(consumer.words(), consumer.directory())),
                MachineInfo.commit(consumer.directory()),
                offer.roundTripNs(),
                effort.prefetch(),
                effort.runSeconds());
    }
}
