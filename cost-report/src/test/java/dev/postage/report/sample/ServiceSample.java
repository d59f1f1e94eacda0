package dev.postage.report.sample;

import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.ItemCount;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds the snapshots of an imaginary service. Each request allocates two bytes per instruction and executes three SQL statements. */
public final class ServiceSample {
    private static final Cost NONE = new Cost(0, 0, 0);
    private static final long FIRST_INSTRUCTIONS = 9_000_000;

    private final long sinceMs;
    private final Map<String, PointCounts> tests = new TreeMap<>();

    /** A JVM whose first request began at this second. */
    public ServiceSample(long second) {
        this.sinceMs = 1_000 * second;
    }

    /** Sets the totals of a row: an expensive first request, and later ones with this many instructions each. */
    public ServiceSample row(String name, long count, long instructions) {
        Cost each = count > 1 ? cost(1, instructions).with(List.of()) : NONE;
        tests.put(
                name,
                new PointCounts(
                        "",
                        new MethodName("", name, ""),
                        count,
                        name.endsWith(ServiceCounts.FAILED) ? count : 0,
                        cost(1, FIRST_INSTRUCTIONS),
                        count > 1 ? cost(count - 1, instructions) : NONE,
                        each,
                        each));
        return this;
    }

    private static Cost cost(long count, long instructions) {
        return new Cost(
                count * instructions,
                count,
                2 * count * instructions,
                List.of(new MetricCount(0, 3 * count)),
                List.of(new ItemCount(0, "select ?", 3 * count)));
    }

    /** Writes the snapshot at this second. */
    public void write(long second, Path file) throws IOException {
        Files.createDirectories(file.getParent());
        CountsWriter.write(at(second), file);
    }

    /** The snapshot at this second. */
    public RawCounts at(long second) {
        return new RawCounts(
                new TreeMap<>(Map.of("java.runtime.version", "17.0.15+6")),
                0,
                new Coverage(1, 1, 0, 0, List.of(), List.of()),
                List.of(),
                List.of(),
                List.of(new Snapshot(new Mark(Mark.Kind.EXIT, 0), List.of())),
                List.of(),
                List.of(),
                List.copyOf(tests.values()),
                List.of(new CountedMetric("sql.statements", "")),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.of(service(1_000 * second)));
    }

    private ServiceCounts service(long untilMs) {
        ServiceCounts.Row row = new ServiceCounts.Row(ServiceCounts.Kind.ENDPOINT, false, NONE, NONE);
        return new ServiceCounts(
                sinceMs,
                untilMs,
                true,
                0,
                Collections.nCopies(tests.size(), row),
                List.of(
                        new ServiceCounts.Background(ServiceCounts.STARTUP, new Cost(70_000_000, 0, 0)),
                        new ServiceCounts.Background("timer-*", new Cost(50 * (untilMs - sinceMs), 0, 0))));
    }
}
