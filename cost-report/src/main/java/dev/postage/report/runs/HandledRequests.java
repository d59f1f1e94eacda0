package dev.postage.report.runs;

import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.ServiceCounts.Kind;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What an endpoint, listener or handler has handled since its service started.
 *
 * @param requests how many have ended
 * @param failures how many of those failed
 * @param first the cost of the first
 * @param instructions of all of them; it keeps growing until the work that they handed over is done
 * @param kind never a test or a job
 */
public record HandledRequests(long requests, long failures, Counts first, long instructions, Kind kind) {

    /** Before the first request. */
    public static final HandledRequests NONE = new HandledRequests(0, 0, Counts.ZERO, 0, Kind.ENDPOINT);

    /** The endpoints, listeners and handlers of a snapshot, by name. */
    public static SortedMap<String, HandledRequests> in(RawCounts counts) {
        SortedMap<String, HandledRequests> byName = new TreeMap<>();
        CountsDecoder decoder = new CountsDecoder(counts);
        List<ServiceCounts.Row> rows = counts.service().map(ServiceCounts::rows).orElse(List.of());
        for (int i = 0; i < rows.size(); i++) {
            PointCounts test = counts.points().get(i);
            Kind kind = rows.get(i).kind();
            if (kind != Kind.TEST && kind != Kind.JOB) {
                long instructions = test.first().instructions() + test.later().instructions();
                HandledRequests handled =
                        new HandledRequests(test.runs(), test.thrown(), decoder.of(test.first()), instructions, kind);
                byName.merge(name(test), handled, HandledRequests::plus);
            }
        }
        return byName;
    }

    /** The name of the row that a test of a counts file has. */
    public static String name(PointCounts test) {
        return test.className().isEmpty() ? test.sourceName() : test.className() + "." + test.sourceName();
    }

    /**
     * Whether the handler was guessed: no framework announced it, and the agent only saw library code call it
     * repeatedly.
     */
    public boolean isGuessed() {
        return kind == Kind.HANDLER;
    }

    /** Overloaded listeners share a name. */
    private HandledRequests plus(HandledRequests other) {
        return new HandledRequests(
                requests + other.requests, failures + other.failures, first, instructions + other.instructions, kind);
    }
}
