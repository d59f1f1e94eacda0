package dev.postage.report.watch.costs;

import dev.postage.agent.counts.RawCounts;
import dev.postage.report.runs.Counts;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;

/**
 * How much work one or more JVMs do. The rates are per hour, so that whole numbers are precise enough. Idle rows are
 * absent.
 *
 * @param requests the number of requests, by row
 * @param instructions their instructions, including one-time work
 * @param background by the name of the threads
 * @param allInstructions the instructions of the background and of all rows that are not nested
 */
public record ServiceLoad(
        Map<String, Long> requests,
        Map<String, Long> instructions,
        Map<String, Counts> background,
        long allInstructions) {

    /** The period of the rates. */
    public static final long SECONDS = 3_600;

    /** The average load over the period that the snapshots or differences of one or more JVMs span. */
    public static ServiceLoad of(List<RawCounts> jvms) {
        LongSummaryStatistics timesMs = jvms.stream()
                .map(counts -> counts.service().orElseThrow())
                .flatMapToLong(service -> LongStream.of(service.sinceMs(), service.untilMs()))
                .summaryStatistics();
        long periodMs = Math.max(1, timesMs.getMax() - timesMs.getMin());
        ServiceTotals totals =
                jvms.stream().map(ServiceTotals::of).reduce(ServiceTotals::plus).orElseThrow();
        return of(totals, value -> Math.round(1_000.0 * SECONDS * value / periodMs));
    }

    private static ServiceLoad of(ServiceTotals totals, LongUnaryOperator rate) {
        Map<String, Long> requests = new TreeMap<>();
        Map<String, Long> instructions = new TreeMap<>();
        Map<String, Counts> background = new TreeMap<>();
        totals.requests().forEach((name, row) -> {
            requests.put(name, rate.applyAsLong(row.all().count()));
            instructions.put(name, rate.applyAsLong(row.all().total().instructions()));
        });
        totals.background().forEach((name, cost) -> background.put(name, cost.map(rate)));
        long inRequests = requests.keySet().stream()
                .filter(name -> !totals.requests().get(name).nested())
                .mapToLong(instructions::get)
                .sum();
        long inBackground =
                background.values().stream().mapToLong(Counts::instructions).sum();
        return new ServiceLoad(requests, instructions, background, inRequests + inBackground);
    }

    /** Adds the load of another JVM. */
    public ServiceLoad plus(ServiceLoad other) {
        return new ServiceLoad(
                ServiceTotals.merged(requests, other.requests, Long::sum),
                ServiceTotals.merged(instructions, other.instructions, Long::sum),
                ServiceTotals.merged(background, other.background, Counts::plus),
                allInstructions + other.allInstructions);
    }
}
