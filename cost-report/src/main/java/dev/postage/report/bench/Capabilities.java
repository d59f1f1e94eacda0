package dev.postage.report.bench;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;

/**
 * What the consumer reports about the broker, and which scenarios it can run there.
 *
 * @param roundTripNs how long the broker takes to confirm a prefetch count
 * @param mostBacklog how many messages the broker can safely hold
 * @param scenarios in the order they are measured in
 */
record Capabilities(@JsonUnwrapped Versions versions, long roundTripNs, long mostBacklog, List<Scenario> scenarios) {

    public Capabilities {
        scenarios = List.copyOf(scenarios);
    }

    /**
     * What the consumer is connected to, and runs on.
     *
     * @param product the broker's name for itself
     * @param version the broker's version
     * @param client name and version of the client library
     * @param jdk the consumer's JDK
     */
    record Versions(String product, String version, String client, String jdk) {}

    /**
     * Loops to compare.
     *
     * @param queue kind of its queues
     * @param bodyBytes size of each message's body
     * @param usual whether it is measured by default
     * @param loops starting with the loop that uses the bare client library
     */
    public record Scenario(String name, String queue, int bodyBytes, boolean usual, List<String> loops) {

        public Scenario {
            loops = List.copyOf(loops);
        }
    }
}
