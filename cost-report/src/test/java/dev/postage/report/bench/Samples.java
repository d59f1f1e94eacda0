package dev.postage.report.bench;

import java.util.ArrayList;
import java.util.List;

/** Creates samples with a given time per message, by default for a consumer that is never idle. */
final class Samples {
    private static final long MESSAGES = 100_000;

    private Samples() {}

    /** One sample per round, each with the given nanoseconds per message. */
    static List<Sample> of(long... nsPerMessage) {
        List<Sample> samples = new ArrayList<>();
        for (long ns : nsPerMessage) {
            samples.add(sample(samples.size() + 1, ns, 1, 0));
        }
        return samples;
    }

    /** A single sample.
     *
     * @param busyShare part of the window the loop did not wait for messages
     * @param emptyShare part of it in which the queue was empty
     */
    static Sample sample(int round, long nsPerMessage, double busyShare, double emptyShare) {
        long window = MESSAGES * nsPerMessage;
        return new Sample(
                round,
                new ConsumerWork(
                        MESSAGES, window, window, Math.round(window * busyShare), MESSAGES * 1_000, window / 100),
                new Sample.Feeding(
                        MESSAGES / 2, window / 2, emptyShare > 0 ? 0 : 1_000, Math.round(window * emptyShare)));
    }

    static LoopResult loop(String name, long... nsPerMessage) {
        return LoopResult.of(name, of(nsPerMessage), java.util.Optional.empty());
    }
}
