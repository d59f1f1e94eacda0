package dev.postage.report.cli.bench;

import java.util.List;

/**
 * What held back the first loop of a scenario, the one with nothing above the client. Where it was not the consumer, the
 * loops' rates say little about the loops.
 *
 * @param idleShare part of the time in which it waited for messages
 * @param emptyShare part of the time in which the queue was empty because the feeder was behind
 * @param roundTripNsPerMessage the round trip of a request, spread over the messages that may be on their way at once
 * @param roundTripBound whether that is half of a message's time or more
 * @param brokerBound whether it waited for half of the time or more, and not for the feeder
 * @param feederBound whether the queue was empty for a tenth of the time or more
 */
public record Limit(
        double idleShare,
        double emptyShare,
        long roundTripNsPerMessage,
        boolean roundTripBound,
        boolean brokerBound,
        boolean feederBound) {
    private static final double HALF = 0.5;
    private static final double OFTEN_EMPTY = 0.1;

    /**
     * Judges the first loop.
     *
     * @param samples of it, one or more
     * @param roundTripNs of one request
     * @param prefetch messages that may be on their way
     */
    static Limit of(List<Sample> samples, long roundTripNs, int prefetch) {
        double idle = Figures.median(samples, Sample::idleShare);
        double empty = Figures.median(samples, Sample::emptyShare);
        double roundTrip = (double) roundTripNs / prefetch;
        boolean feeder = empty >= OFTEN_EMPTY;
        return new Limit(
                Figures.rounded(idle),
                Figures.rounded(empty),
                Math.round(roundTrip),
                roundTrip >= HALF * Figures.median(samples, Sample::nsPerMessage),
                idle >= HALF && !feeder,
                feeder);
    }
}
