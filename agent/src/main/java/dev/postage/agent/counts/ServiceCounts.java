package dev.postage.agent.counts;

import java.util.List;

/**
 * What a JVM that has handled requests records besides its {@linkplain RawCounts#points() rows}. The rows that are not
 * nested and the background rows add up to the whole process.
 *
 * @param sinceMs when the first request began, in milliseconds since the epoch; in a difference, the time of the earlier snapshot
 * @param untilMs when the counters were read
 * @param running whether the JVM went on afterwards
 * @param busyThreads how many threads were working for a request at that moment
 * @param rows one element for each of {@link RawCounts#points()}, in the same order
 * @param background the work of no test or request, sorted by name
 */
public record ServiceCounts(
        long sinceMs, long untilMs, boolean running, long busyThreads, List<Row> rows, List<Background> background) {

    /** Ends the name of a row of failed requests. */
    public static final String FAILED = " (failed)";

    /** The row of the requests whose own rows would have exceeded the limit. */
    public static final String OTHER_REQUESTS = "(other requests)";

    /** The background row of everything before the first request. */
    public static final String STARTUP = "(startup)";

    /** The background row of requests that are under way or were abandoned, and of connections that brought none. */
    public static final String INCOMPLETE = "(incomplete requests)";

    /**
     * Snapshots list the work of requests as threads whose names begin with this. With call paths or {@code requests=threads}, the name
     * of the row follows.
     */
    public static final String THREAD_PREFIX = "request: ";

    /** The label of the metric that counts the calls of the program's own methods, in a service that Postage has started. */
    public static final String OWN_CALLS = "own.calls";

    public ServiceCounts {
        rows = List.copyOf(rows);
        background = List.copyOf(background);
    }

    /** What a row stands for. Files store the names of these constants. */
    public enum Kind {
        TEST,
        LISTENER,
        ENDPOINT,
        JOB,
        /** A method of the program that library code has called again and again, although no framework announced a request. */
        HANDLER
    }

    /**
     * The details of one row. A row that is not a method has an empty class name, and its source name is its name.
     *
     * @param nested whether any of its runs also counts towards another row, as when a test calls a listener
     * @param firstHandedOver the part of its first run that came from other threads or later calls, without one-time work
     * @param laterHandedOver the same for all later runs together
     * @param continued whether this is a difference of two snapshots that both had the row. Its first run is then an
     *     empty placeholder, which {@link PointCounts#runs()} includes, and its lowest and highest costs are only
     *     bounds
     */
    public record Row(
            Kind kind,
            boolean nested,
            PointCounts.Cost firstHandedOver,
            PointCounts.Cost laterHandedOver,
            boolean continued) {

        /** A row with all its runs. */
        public Row(Kind kind, boolean nested, PointCounts.Cost firstHandedOver, PointCounts.Cost laterHandedOver) {
            this(kind, nested, firstHandedOver, laterHandedOver, false);
        }
    }

    /**
     * What a group of threads has done outside tests and requests, since the first request began.
     *
     * @param name the name of the threads, with {@code *} in place of numbers; or {@link #STARTUP} or
     *     {@link #INCOMPLETE}
     */
    public record Background(String name, PointCounts.Cost cost) {}
}
