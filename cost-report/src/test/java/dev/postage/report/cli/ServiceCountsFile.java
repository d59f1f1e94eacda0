package dev.postage.report.cli;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.ServiceCounts.Kind;
import dev.postage.agent.counts.Snapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Builds the counts file of a service that has run for ten seconds, and whose requests all run {@code Orders.place}. */
final class ServiceCountsFile {
    private static final Cost NONE = new Cost(0, 0, 0);

    final SortedMap<String, String> conditions = new TreeMap<>(Map.of("java.runtime.version", "17.0.15+6"));
    /** The metric of the operations that requests make. */
    String operation = "sql.statements";

    String threads = "<pool>-*";
    boolean running;
    boolean tracksRequests = true;

    /** This and the next two apply to the rows that are added afterwards. */
    boolean continued;

    long handedOver;
    long thrown;

    private final byte[] orders;
    private final List<PointCounts> tests = new ArrayList<>();
    private final List<ServiceCounts.Row> rows = new ArrayList<>();

    ServiceCountsFile(byte[] orders) {
        this.orders = orders;
    }

    /** Adds a row, given the instructions of each run. Each full 10,000 of them come with an operation, or in a test with a wait. */
    ServiceCountsFile row(Kind kind, String name, long... runs) {
        MethodName method = kind == Kind.ENDPOINT ? new MethodName("", name, "") : new MethodName("Shop", name, "()V");
        LongSummaryStatistics later = LongStream.of(runs).skip(1).summaryStatistics();
        long operations = LongStream.of(runs).skip(1).map(run -> run / 10_000).sum();
        tests.add(new PointCounts(
                method.className(),
                method,
                runs.length,
                thrown,
                cost(kind, runs[0]),
                cost(kind, later.getSum(), operations),
                runs.length == 1 ? NONE : cost(kind, later.getMin()),
                runs.length == 1 ? NONE : cost(kind, later.getMax())));
        rows.add(new ServiceCounts.Row(
                kind, false, cost(kind, handedOver), cost(kind, handedOver * later.getCount()), continued));
        return this;
    }

    ServiceCountsFile orders(long... runs) {
        return row(Kind.ENDPOINT, "POST /orders", runs);
    }

    private static Cost cost(Kind kind, long instructions) {
        return cost(kind, instructions, instructions / 10_000);
    }

    private static Cost cost(Kind kind, long instructions, long operations) {
        return new Cost(
                instructions,
                instructions / 100,
                instructions / 4,
                operations == 0 ? List.of() : List.of(new MetricCount(kind == Kind.TEST ? 1 : 0, operations)));
    }

    void write(Path file) throws IOException {
        CodeCounts code = new CodeCounts(
                List.of(new CodeCounts.ClassFile(false, orders)),
                List.of(new CodeCounts.Method(new MethodName("Orders", "place", "()Ljava/lang/Object;"))),
                Collections.nCopies(
                        tests.size(),
                        new CodeCounts.Point(NONE, NONE, List.of(new CodeCounts.Use(0, 2, 0, 0)), 0, "")));
        ServiceCounts service = new ServiceCounts(
                1_000,
                11_000,
                running,
                0,
                rows,
                List.of(
                        new ServiceCounts.Background(ServiceCounts.STARTUP, new Cost(500_000, 900, 80_000)),
                        new ServiceCounts.Background(threads, new Cost(20_000, 50, 1_600))));
        CountsWriter.write(
                new RawCounts(
                        conditions,
                        0,
                        new Coverage(1, 1, 0, 0, List.of(), List.of()),
                        List.of(),
                        List.of(),
                        List.of(new Snapshot(new Mark(Mark.Kind.EXIT, 0), List.of())),
                        List.of(),
                        List.of(),
                        tests,
                        List.of(new CountedMetric(operation, ""), new CountedMetric("waits", "")),
                        Optional.empty(),
                        List.of(),
                        Optional.of(code).filter(any -> !tests.isEmpty()),
                        Optional.of(service).filter(any -> tracksRequests)),
                file);
    }
}
