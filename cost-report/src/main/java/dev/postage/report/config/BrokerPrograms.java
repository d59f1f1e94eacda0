package dev.postage.report.config;

import dev.postage.report.launch.Program;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The programs that provide scenarios and throughput runs with messages.
 *
 * @param brokers the programs that start a broker, by name, with the default one first
 * @param feeder the program that fills queues, if there is one
 * @param throughput the programs that measure throughput, if there are any
 */
public record BrokerPrograms(
        Map<String, Program> brokers, Optional<Program> feeder, Optional<ThroughputPrograms> throughput) {

    /** The value for a configuration without brokers. */
    public static final BrokerPrograms NONE = new BrokerPrograms(Map.of(), Optional.empty(), Optional.empty());

    public BrokerPrograms {
        brokers = Collections.unmodifiableMap(new LinkedHashMap<>(brokers));
    }
}
