package dev.postage.report.runs;

import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What an endpoint or listener has handled since its service started.
 *
 * @param requests how many have ended
 * @param failures how many of those failed
 * @param first the cost of the first
 * @param instructions of all of them; it keeps growing until the work that they handed over is done
 * @param listener whether they are messages, which may arrive long after they were sent
 */
public record HandledRequests(long requests, long failures, Counts first, long instructions, boolean listener) {

    /** Before the first request. */
    public static final HandledRequests NONE = new HandledRequests(0, 0, Counts.ZERO, 0, false);

    /** The endpoints and listeners of a snapshot, by name. */
    public static SortedMap<String, HandledRequests> in(RawCounts counts) {
        SortedMap<String, HandledRequests> byName = new TreeMap<>();
        CountsDecoder decoder = new CountsDecoder(counts);
        List<ServiceCounts.Row> rows = counts.service().map(ServiceCounts::rows).orElse(List.of());
        for (int i = 0; i < rows.size(); i++) {
            PointCounts point = counts.points().get(i);
            boolean listener = rows.get(i).kind() == ServiceCounts.Kind.LISTENER;
            if (listener || rows.get(i).kind() == ServiceCounts.Kind.ENDPOINT) {
                long instructions = point.first().instructions() + point.later().instructions();
                HandledRequests handled = new HandledRequests(
                        point.runs(), point.thrown(), decoder.of(point.first()), instructions, listener);
                byName.merge(name(point), handled, HandledRequests::plus);
            }
        }
        return byName;
    }

    static String name(PointCounts point) {
        return point.className().isEmpty() ? point.sourceName() : point.className() + "." + point.sourceName();
    }

    /** Overloaded listeners share a name. */
    private HandledRequests plus(HandledRequests other) {
        return new HandledRequests(
                requests + other.requests,
                failures + other.failures,
                first,
                instructions + other.instructions,
                listener);
    }
}
