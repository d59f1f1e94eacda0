package dev.postage.report.runs;

import java.util.Map;

/**
 * Keeps the verdicts of older baselines of scenarios that count requests, such as tests with {@code @MessageCost(requests = ...)}.
 * They lack the round trips whose answers an event loop has read, so these must not look like a regression.
 */
public final class AwaitedAnswers {
    private static final String ENTRY = Observations.AWAITED_ANSWERS;
    private static final String SOME = "some";

    /** The agent's stand-in for the method that made such a round trip. */
    private static final MethodKey ANSWER = new MethodKey("java.nio.channels.Channel", "<answer>", "()V");

    private AwaitedAnswers() {}

    /** The fingerprint's entry, which says whether a run has any. */
    public static Map<String, String> entries(Run run) {
        return Map.of(ENTRY, run.whole().methods().containsKey(ANSWER) ? SOME : "none");
    }

    /** Whether a measurement has such round trips, and its baseline was saved before they were counted. */
    public static boolean areNew(Fingerprint baseline, Fingerprint now) {
        return !baseline.entries().containsKey(ENTRY)
                && SOME.equals(now.entries().get(ENTRY));
    }
}
