package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.List;

/** Writes and reads the block that holds {@link ServiceCounts}. */
final class ServiceBlock {

    private static final int NESTED = 1;
    private static final int CONTINUED = 2;

    private ServiceBlock() {}

    static void write(ServiceCounts service, BlockOutput payload) {
        payload.number(service.sinceMs());
        payload.number(service.untilMs());
        payload.octet(service.running() ? 1 : 0);
        payload.number(service.busyThreads());
        for (ServiceCounts.Row row : service.rows()) {
            payload.text(row.kind().name());
            payload.octet((row.nested() ? NESTED : 0) | (row.continued() ? CONTINUED : 0));
            write(row.firstHandedOver(), payload);
            write(row.laterHandedOver(), payload);
        }
        payload.number(service.background().size());
        for (ServiceCounts.Background row : service.background()) {
            payload.name(row.name());
            write(row.cost(), payload);
        }
    }

    static void write(PointCounts.Cost cost, BlockOutput payload) {
        payload.number(cost.instructions());
        payload.number(cost.blocks());
        payload.number(cost.bytes());
        payload.number(cost.extra().size());
        for (MetricCount count : cost.extra()) {
            payload.number(count.metric());
            payload.number(count.value());
        }
        ItemCounts.writeList(cost.items(), payload);
    }

    /** Reads the block of a file with this many rows and extra metrics. */
    static ServiceCounts read(BlockInput payload, int testCount, int metrics) throws CountsFormatException {
        long sinceMs = payload.number("the time of the first request");
        long untilMs = payload.number("the time of the snapshot");
        boolean running = payload.octet("the state of the JVM") != 0;
        long busy = payload.number("busy threads");
        List<ServiceCounts.Row> rows = new ArrayList<>();
        for (int left = testCount; left > 0; left--) {
            rows.add(row(payload, metrics));
        }
        List<ServiceCounts.Background> background = new ArrayList<>();
        for (int left = payload.count("background rows", 6); left > 0; left--) {
            background.add(new ServiceCounts.Background(payload.text("a thread name"), cost(payload, metrics)));
        }
        return new ServiceCounts(sinceMs, untilMs, running, busy, rows, background);
    }

    private static ServiceCounts.Row row(BlockInput payload, int metrics) throws CountsFormatException {
        ServiceCounts.Kind kind = kind(payload);
        int flags = payload.octet("the flags of a row");
        return new ServiceCounts.Row(
                kind, (flags & NESTED) != 0, cost(payload, metrics), cost(payload, metrics), (flags & CONTINUED) != 0);
    }

    private static ServiceCounts.Kind kind(BlockInput payload) throws CountsFormatException {
        int start = payload.position();
        String name = payload.text("the kind of a row");
        for (ServiceCounts.Kind kind : ServiceCounts.Kind.values()) {
            if (kind.name().equals(name)) {
                return kind;
            }
        }
        throw new CountsFormatException(start, "the file is damaged: a row has an unknown kind");
    }

    static PointCounts.Cost cost(BlockInput payload, int metrics) throws CountsFormatException {
        return new PointCounts.Cost(
                payload.number("instructions"),
                payload.number("blocks"),
                payload.number("bytes"),
                extra(payload, metrics),
                ItemCounts.readList(payload, metrics));
    }

    private static List<MetricCount> extra(BlockInput payload, int metrics) throws CountsFormatException {
        List<MetricCount> counts = new ArrayList<>();
        for (int left = payload.count("metrics", 2); left > 0; left--) {
            counts.add(new MetricCount(CodeBlock.below(metrics, payload, "a metric"), payload.number("a count")));
        }
        return counts;
    }
}
