package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.runs.RetainedMemory;
import dev.postage.report.runs.RunSet;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Adds retained memory to the totals of a cost. That is done last, because it belongs to no method or window, and has no say in
 * whether the cost is exact.
 */
final class RetainedCosts {
    private static final Comparator<Counts> BY_SIZE = Comparator.<Counts>comparingLong(
                    counts -> counts.extra(MetricType.RETAINED_BYTES.key()))
            .thenComparing(Counts.BY_COST);

    /** Each metric of a Kafka client adds one of these every 30 seconds, until it has three. */
    private static final String KAFKA_SAMPLES = "org.apache.kafka.common.metrics.stats.";

    private final List<List<Counts>> byMeasurement;
    private final List<Counts> all;
    private final List<String> labels;

    private RetainedCosts(List<RunSet> measurements, List<String> labels) {
        this.byMeasurement = measurements.stream().map(RetainedMemory::of).toList();
        List<Counts> each = byMeasurement.stream().flatMap(List::stream).toList();
        this.all = measurements.getFirst().metadata().serviceRow().isPresent() ? List.of(inEveryRound(each)) : each;
        this.labels = labels;
    }

    /** A running service fills pools and buffers at any time, so a type only counts as far as it grows in every round. */
    private static Counts inEveryRound(List<Counts> rounds) {
        Counts least =
                withoutBuffers(MethodSpreads.each(rounds, Math::min).filter(key -> !key.contains(KAFKA_SAMPLES)));
        SortedMap<String, Long> values = new TreeMap<>(least.extra());
        for (String label : List.of(MetricType.RETAINED_OBJECTS.key(), MetricType.RETAINED_BYTES.key())) {
            values.put(
                    label,
                    Items.of(least, label).values().stream()
                            .mapToLong(Long::longValue)
                            .sum());
        }
        return new Counts(0, 0, 0, values);
    }

    /** If no type gains objects, arrays and direct buffers that have grown a little are no sign of a leak. */
    private static Counts withoutBuffers(Counts retained) {
        boolean gainsObjects =
                !Items.of(retained, MetricType.RETAINED_OBJECTS.key()).isEmpty();
        return retained.filter(key -> gainsObjects || retained.extra(key) >= NoiseThresholds.SERVICE_BUFFER_BYTES);
    }

    /** The cost with the median of what its JVMs retained, and their spread. Unchanged unless every measurement has it. */
    static Cost addedTo(Cost cost, List<RunSet> measurements) {
        List<String> labels = RetainedMemory.labels(measurements.getFirst()).stream()
                .filter(label -> measurements.stream()
                        .allMatch(runs -> RetainedMemory.labels(runs).contains(label)))
                .toList();
        return labels.isEmpty() ? cost : new RetainedCosts(measurements, labels).addedTo(cost);
    }

    private Cost addedTo(Cost cost) {
        List<Counts> byRepeat =
                byMeasurement.stream().map(RetainedCosts::median).toList();
        return new AddedMetrics(labels, median(all), byRepeat, Spread.of(all)).addedTo(cost);
    }

    private static Counts median(List<Counts> retained) {
        return retained.stream().sorted(BY_SIZE).toList().get((retained.size() - 1) / 2);
    }
}
