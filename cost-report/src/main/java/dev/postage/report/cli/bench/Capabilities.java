package dev.postage.report.cli.bench;

import java.util.List;

/**
 * What the consumer reports about the broker, and which scenarios it can run there.
 *
 * @param product the broker's name for itself
 * @param version of the broker
 * @param client name and version of the client library
 * @param jdk the consumer runs on
 * @param roundTripNs from a request for a prefetch count to its answer
 * @param mostBacklog messages the broker can keep without trouble
 * @param scenarios in the order they are measured in
 */
public record Capabilities(
        String product,
        String version,
        String client,
        String jdk,
        long roundTripNs,
        long mostBacklog,
        List<Scenario> scenarios) {

    public Capabilities {
        scenarios = List.copyOf(scenarios);
    }

    /**
     * Loops to compare.
     *
     * @param name of the comparison
     * @param queue kind of its queues
     * @param bodyBytes size of each message's body
     * @param usual whether it is measured when none is named
     * @param loops the one with nothing above the client first
     */
    public record Scenario(String name, String queue, int bodyBytes, boolean usual, List<String> loops) {

        public Scenario {
            loops = List.copyOf(loops);
        }
    }
}
