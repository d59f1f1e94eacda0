package dev.postage.report.verdict.noise;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.BlockedTime;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.runs.Counts;

/**
 * Decides when the default limits on round trips, delayed writes and blocked time can distinguish a regression from
 * timing noise.
 */
public final class SocketLimits {
    private static final MetricId ROUND_TRIPS =
            MetricId.parse(MetricType.SOCKET_ROUND_TRIPS.key()).orElseThrow();

    /** Fewer round trips than this in a whole measurement may be heartbeats or long polls. */
    private static final int LEAST_ROUND_TRIPS = 10;

    /** A low guess at the speed of instrumented code. */
    private static final int INSTRUCTIONS_PER_MICRO = 100;

    private SocketLimits() {}

    /** Whether the default limit on a metric applies; true for the metrics that are not about sockets. */
    public static boolean apply(MetricId metric, Recorded before, Recorded now) {
        return switch (metric.type()) {
            // A client that does not wait for each answer may show as many round trips as writes.
            case SOCKET_ROUND_TRIPS ->
                before.spread().width(metric) == 0 && now.spread().width(metric) == 0;
            // further writes to a socket that never had TCP_NODELAY are a matter for the limit on writes
            case SOCKET_WRITES_DELAYED ->
                5 * (promptWrites(before) - promptWrites(now)) > now.figures().messages();
            default -> true;
        };
    }

    private static long promptWrites(Recorded entry) {
        Counts steady = entry.figures().steady();
        return steady.extra(MetricType.SOCKET_WRITES.key()) - steady.extra(MetricType.SOCKET_WRITES_DELAYED.key());
    }

    /**
     * Whether the messages make round trips that vary by at most a tenth. Other programs block whenever they are
     * idle, so a faster program is blocked for longer.
     */
    public static boolean awaitsAnswers(Cost cost) {
        long least = ROUND_TRIPS.of(cost.spread().lowest());
        return least >= LEAST_ROUND_TRIPS && 10 * cost.spread().width(ROUND_TRIPS) <= least;
    }

    public static boolean hasRoundTrips(Counts work) {
        return ROUND_TRIPS.of(work) >= LEAST_ROUND_TRIPS;
    }

    /** Whether less work or sleep explains half the growth, since a program that is ready sooner waits longer. */
    public static boolean savesAsMuchElsewhere(Cost before, Cost now) {
        Counts saved = before.figures().steady().minus(now.figures().steady());
        long savedMicros = saved.instructions() / INSTRUCTIONS_PER_MICRO + saved.extra(MetricType.WAIT_MICROS.key());
        return 2 * savedMicros
                > BlockedTime.of(now).lowest(BlockedTime.ON_PEERS).difference()
                        - BlockedTime.of(before).highest(BlockedTime.ON_PEERS).difference();
    }
}
