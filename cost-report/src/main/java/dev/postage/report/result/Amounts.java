package dev.postage.report.result;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import java.util.Collections;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * An exact number per message for each metric that was measured.
 *
 * @param instructions bytecode instructions executed
 * @param blocks objects and arrays allocated
 * @param bytes the size of those objects
 * @param extra the other metrics that were measured, by label, including those that are zero
 */
public record Amounts(
        Amount instructions,
        Amount blocks,
        Amount bytes,
        @JsonProperty("metrics") @OmittedIfEmpty SortedMap<String, Amount> extra) {
    private static final Amount ZERO = new Amount(0, 1);

    /** @throws IllegalArgumentException if a label does not name a metric */
    public Amounts {
        extra = Collections.unmodifiableSortedMap(new TreeMap<>(extra));
        for (String label : extra.keySet()) {
            if (MetricId.parse(label).isEmpty()) {
                throw new IllegalArgumentException(MetricId.unknown(label));
            }
        }
    }

    /** The amounts of the standard metrics and of the extra ones in the list. */
    static Amounts each(List<MetricId> metrics, Function<MetricId, Amount> amount) {
        TreeMap<String, Amount> extra = new TreeMap<>();
        MetricId.extras(metrics).forEach(metric -> extra.put(metric.label(), shared(amount.apply(metric))));
        return new Amounts(
                amount.apply(Metric.INSTRUCTIONS), amount.apply(Metric.BLOCKS), amount.apply(Metric.BYTES), extra);
    }

    /** Reuses one instance for zero. Most metrics are zero in most of a suite's thousands of tests. */
    private static Amount shared(Amount amount) {
        return amount.equals(ZERO) ? ZERO : amount;
    }

    /** The steady cost per message of a measurement. */
    static Amounts steady(Figures figures) {
        return each(figures.metrics(), figures::steady);
    }

    /** The metrics that were measured, the standard ones first. */
    public List<MetricId> metrics() {
        return MetricId.standardAnd(extra.keySet());
    }

    /** Whether this metric was measured. */
    public boolean has(MetricId metric) {
        return metric instanceof Metric || extra.containsKey(metric.label());
    }

    /**
     * The amount of one metric.
     *
     * @throws NoSuchElementException if it was not measured
     */
    public Amount of(MetricId metric) {
        if (!has(metric)) {
            throw new NoSuchElementException(metric.label() + " was not measured");
        }
        return metric instanceof Metric standard ? of(standard) : extra.get(metric.label());
    }

    /** The amount of a standard metric. */
    public Amount of(Metric metric) {
        return switch (metric) {
            case INSTRUCTIONS -> instructions;
            case BLOCKS -> blocks;
            case BYTES -> bytes;
        };
    }
}
