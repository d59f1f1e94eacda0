package dev.postage.report.cost;

import dev.postage.agent.counts.ServiceCounts;
import dev.postage.report.runs.Counts;

/**
 * How the runs of a test, endpoint, listener or job were counted.
 *
 * @param kind {@link RowKind#TEST} for every row of a JVM that did not track requests
 * @param failed whether its runs are the failed requests of another row
 * @param nested whether any of its runs also counts towards another row
 * @param continued whether it is the difference of two snapshots, whose lowest and highest costs may be from before the first
 * @param firstHandedOver the part of its first runs that other threads did, without one-time work
 * @param laterHandedOver the same for its later runs
 */
public record RowDetails(
        RowKind kind,
        boolean failed,
        boolean nested,
        boolean continued,
        Counts firstHandedOver,
        Counts laterHandedOver) {
    /** Ends the name of a row of failed requests. */
    public static final String FAILED = ServiceCounts.FAILED;

    /** Those of an ordinary test. */
    public static final RowDetails TEST = new RowDetails(RowKind.TEST, false, false, false, Counts.ZERO, Counts.ZERO);

    /** Whether its runs are requests to a service. A listener that tests call directly is treated like a test. */
    public boolean isRequest() {
        return kind != RowKind.TEST && !(kind == RowKind.LISTENER && nested);
    }

    RowDetails plus(RowDetails other) {
        return new RowDetails(
                kind == RowKind.TEST ? other.kind : kind,
                failed,
                nested || other.nested,
                continued || other.continued,
                firstHandedOver.plus(other.firstHandedOver),
                laterHandedOver.plus(other.laterHandedOver));
    }
}
