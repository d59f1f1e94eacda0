package dev.postage.report.cli.bench;

/** Says in one sentence whether the feeder or the broker limited the measured rates. */
final class BottleneckFormatter {
    private BottleneckFormatter() {}

    static String of(ScenarioResult scenario) {
        Limit limit = scenario.limit();
        String loop = scenario.loops().get(0).name();
        String waited = loop + " waited for messages " + ThroughputNumbers.share(limit.idleShare()) + " of the time";
        if (limit.feederBound()) {
            return "Feeder-bound: the queue was empty " + ThroughputNumbers.share(limit.emptyShare())
                    + " of the time because the feeder was behind; the rates are the feeder's.";
        }
        if (limit.brokerBound()) {
            return "Broker-bound: " + waited
                    + " while the queue was not empty; the loops may differ more than these rates show.";
        }
        if (limit.roundTripBound()) {
            return "Broker-bound: round trips take " + ThroughputNumbers.micros(limit.roundTripNsPerMessage())
                    + " µs per message, at least half of the total; a larger prefetch would help.";
        }
        return "Neither the broker nor the feeder was the bottleneck: " + waited + ", and round trips take "
                + ThroughputNumbers.micros(limit.roundTripNsPerMessage()) + " µs per message.";
    }
}
