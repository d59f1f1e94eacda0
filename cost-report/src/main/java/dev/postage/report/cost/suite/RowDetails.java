package dev.postage.report.cost.suite;

import dev.postage.agent.counts.ServiceCounts;

/**
 * How the runs of a test, endpoint, listener or job were counted.
 *
 * @param kind {@link RowKind#TEST} for every row of a JVM that did not track requests
 * @param failed whether its runs are the failed requests of another row
 * @param nested whether any of its runs also counts towards another row
 * @param continued whether it is the difference of two snapshots, whose lowest and highest costs may be from before the first
 * @param unfinished whether it is a failed test that was still at work when its JVM exited, so that its cost is a lower bound
 */
public record RowDetails(
        RowKind kind,
        boolean failed,
        boolean nested,
        boolean continued,
        HandedOverCost handedOver,
        boolean unfinished) {
    /** Ends the name of a row of failed requests. */
    public static final String FAILED = ServiceCounts.FAILED;

    /** The details of an ordinary test. */
    public static final RowDetails TEST = new RowDetails(RowKind.TEST, false, false, false, HandedOverCost.NONE, false);

    /** The details of a set-up method's row. */
    public static final RowDetails SET_UP =
            new RowDetails(RowKind.SET_UP, false, false, false, HandedOverCost.NONE, false);

    /** Whether its runs are requests to a service. A listener that tests call directly is treated like a test. */
    public boolean isRequest() {
        return kind != RowKind.TEST && kind != RowKind.SET_UP && !(kind == RowKind.LISTENER && nested);
    }

    /** Whether other threads have worked for it. */
    public boolean handsOver() {
        return handedOver.first().instructions() > 0 || handedOver.later().instructions() > 0;
    }

    RowDetails plus(RowDetails other) {
        return new RowDetails(
                kind == RowKind.TEST ? other.kind : kind,
                failed,
                nested || other.nested,
                continued || other.continued,
                handedOver.plus(other.handedOver),
                unfinished || other.unfinished);
    }
}
