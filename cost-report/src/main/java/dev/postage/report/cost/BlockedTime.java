package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Run;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.stream.Stream;

/**
 * The real time that messages spent waiting for peers. It depends on the machine and its load, so it is not part of
 * {@link Figures}.
 *
 * @param samples microseconds with their items, one for each measured segment of a run, scaled to {@code messages}; at
 *     least one
 * @param messages as many as the steady cost covers
 */
public record BlockedTime(List<Counts> samples, long messages) {
    /** The time by peer. */
    public static final MetricId ON_PEERS =
            MetricId.parse(MetricType.SOCKET_MICROS.key()).orElseThrow();

    /** The part of it that passed during SQL statements, by statement. */
    public static final MetricId ON_SQL =
            MetricId.parse(MetricType.SQL_MICROS.key()).orElseThrow();

    /** Why these metrics are missing wherever counts are expected. */
    public static final String NOT_A_COUNT =
            "Blocked time depends on the machine, so only postage upgrade can limit it.";

    public BlockedTime {
        samples = List.copyOf(samples);
    }

    /** Reads the largest runs of a measurement, without their first messages. */
    public static BlockedTime of(Cost cost) {
        long messages = cost.figures().messages();
        List<Counts> samples = new ArrayList<>();
        for (Run run : cost.runs().largest()) {
            List<Counts> segments = segments(run, messages);
            samples.addAll(
                    segments.isEmpty() ? List.of(difference(run, cost.runs().lower(), messages)) : segments);
        }
        return new BlockedTime(samples, messages);
    }

    /** Roughly the last three quarters, one by one; empty without a delivery point. */
    private static List<Counts> segments(Run run, long messages) {
        NavigableMap<Long, Counts> marks = run.activity().peers().marks();
        long shortest = Math.max(1, run.n() / 5);
        List<Counts> segments = new ArrayList<>();
        Long start = marks.ceilingKey(shortest);
        for (long end : marks.keySet()) {
            if (start != null && end - start >= shortest) {
                segments.add(scaled(marks.get(end).minus(marks.get(start)), messages, end - start));
                start = end;
            }
        }
        return segments;
    }

    private static Counts difference(Run larger, Run smaller, long messages) {
        return scaled(
                larger.activity()
                        .peers()
                        .total()
                        .minus(smaller.activity().peers().total())
                        .positivePart(),
                messages,
                larger.n() - smaller.n());
    }

    private static Counts scaled(Counts counts, long times, long over) {
        return counts.map(value -> Math.round((double) value * times / over));
    }

    /** The samples of both. */
    public BlockedTime and(BlockedTime other) {
        Stream<Counts> more = other.samples.stream().map(sample -> scaled(sample, messages, other.messages));
        return new BlockedTime(Stream.concat(samples.stream(), more).toList(), messages);
    }

    /** The sample with the median time on peers. */
    public Counts median() {
        return samples.stream()
                .sorted(Comparator.comparingLong(ON_PEERS::of))
                .toList()
                .get(samples.size() / 2);
    }

    /** The lowest value of any sample. */
    public Amount lowest(MetricId metric) {
        return new Amount(samples.stream().mapToLong(metric::of).min().orElseThrow(), messages);
    }

    /** The highest value of any sample. */
    public Amount highest(MetricId metric) {
        return new Amount(samples.stream().mapToLong(metric::of).max().orElseThrow(), messages);
    }
}
