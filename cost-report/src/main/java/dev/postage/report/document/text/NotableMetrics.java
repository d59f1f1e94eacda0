package dev.postage.report.document.text;

import static java.util.Map.entry;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.result.Measured;
import dev.postage.report.verdict.Origin;
import java.util.Map;

/**
 * Chooses the metrics that a brief report mentions besides its table: those that the user has limited, and amounts that a reader
 * would want to look into. The choice affects no verdict, and the details list every metric.
 */
public final class NotableMetrics {
    private static final Amount ANY = new Amount(1, Integer.MAX_VALUE);
    private static final Amount MOST_MESSAGES = new Amount(1, 2);
    private static final Amount MANY = new Amount(10, 1);
    private static final Amount MEGABYTE = new Amount(1_000_000, 1);

    /** The least amount per message that is worth mentioning. Nearly every program has the metrics that are missing here. */
    private static final Map<MetricType, Amount> THRESHOLDS = Map.ofEntries(
            entry(MetricType.RETAINED_BYTES, MANY),
            entry(MetricType.RETAINED_OBJECTS, ANY),
            entry(MetricType.RETAINED_DIRECT, MANY),
            entry(MetricType.SQL_STATEMENTS, MOST_MESSAGES),
            entry(MetricType.HTTP_CALLS, MOST_MESSAGES),
            entry(MetricType.SOCKET_CONNECTIONS, MOST_MESSAGES),
            entry(MetricType.FILE_SYNCS, MOST_MESSAGES),
            entry(MetricType.THREADS_STARTED, MOST_MESSAGES),
            entry(MetricType.EXCEPTIONS, MOST_MESSAGES),
            entry(MetricType.WAITS, MOST_MESSAGES),
            entry(MetricType.WAIT_MICROS, new Amount(500, 1)),
            entry(MetricType.SOCKET_WRITES, MANY),
            entry(MetricType.SOCKET_ROUND_TRIPS, MANY),
            entry(MetricType.FILE_WRITES, MANY),
            entry(MetricType.FILE_READS, MANY),
            entry(MetricType.FILE_OPERATIONS, MANY),
            entry(MetricType.HANDOFFS, MANY),
            entry(MetricType.BYTES_DIRECT, new Amount(10_000, 1)),
            entry(MetricType.SOCKET_BYTES_WRITTEN, MEGABYTE),
            entry(MetricType.SOCKET_BYTES_READ, MEGABYTE),
            entry(MetricType.FILE_BYTES_WRITTEN, MEGABYTE),
            entry(MetricType.FILE_BYTES_READ, MEGABYTE),
            entry(MetricType.BYTES_COPIED, MEGABYTE),
            entry(MetricType.BYTES_PROCESSED, MEGABYTE));

    private NotableMetrics() {}

    /**
     * For example {@code 3 SQL statements, 56 bytes retained}; the empty string if nothing is notable.
     *
     * @param idles whether the row includes a service's idle threads, which always wait
     */
    public static String inWords(Measured measured, boolean idles) {
        return MetricFormatter.inWords(
                measured,
                // peak memory has a paragraph of its own
                metric -> (isLimited(measured, metric) && !metric.type().isPeak())
                        || (isLarge(measured, metric)
                                && !(idles && metric.type().isWaiting())));
    }

    private static boolean isLarge(Measured measured, MetricId metric) {
        return THRESHOLDS.containsKey(metric.type())
                && MetricFormatter.highest(measured, metric).compareTo(THRESHOLDS.get(metric.type())) >= 0;
    }

    private static boolean isLimited(Measured measured, MetricId metric) {
        return measured.judgement().limits().stream()
                .map(check -> check.limit())
                .anyMatch(limit -> limit.measure().id().equals(metric) && !(limit.origin() instanceof Origin.BuiltIn));
    }
}
