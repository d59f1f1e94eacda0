package dev.postage.report.runs;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongBinaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** A number for each of some consecutive messages and each metric. Immutable. */
public final class MessageCounts {
    /** Stands for a value on which the JVMs disagree. */
    public static final long UNSTABLE = Long.MIN_VALUE;

    /** More messages are only measured together, because reading the counters after each would take too long. */
    public static final int MAX_MESSAGES = 100_000;

    private final int size;
    private final SortedMap<String, long[]> columns = new TreeMap<>();

    /** @param columns by the label of a metric, an array of {@code size} values; a missing metric is zero */
    public MessageCounts(int size, Map<String, long[]> columns) {
        this.size = size;
        columns.forEach((label, values) -> {
            if (LongStream.of(values).anyMatch(value -> value != 0)) {
                this.columns.put(label, values.clone());
            }
        });
    }

    /** The number of messages. */
    public int size() {
        return size;
    }

    /** The labels of the metrics that are not zero in every message, sorted. */
    public List<String> labels() {
        return List.copyOf(columns.keySet());
    }

    /** The value of the message with this index, from 0. */
    public long of(String label, int message) {
        long[] values = columns.get(label);
        return values == null ? 0 : values[message];
    }

    /** The values of all messages, in their order. */
    public LongStream all(String label) {
        return IntStream.range(0, size).mapToLong(message -> of(label, message));
    }

    /** A copy with only some of the metrics. */
    public MessageCounts retaining(Predicate<String> labels) {
        MessageCounts kept = new MessageCounts(size, Map.of());
        kept.columns.putAll(columns);
        kept.columns.keySet().removeIf(labels.negate());
        return kept;
    }

    /**
     * Applies a function to the values of each message here and in counts of the same size. A value that is unstable
     * in either stays so. The function must map two zeros to zero.
     */
    public MessageCounts combine(MessageCounts other, LongBinaryOperator function) {
        Map<String, long[]> combined = new TreeMap<>(columns);
        combined.putAll(other.columns);
        combined.replaceAll((label, _) -> {
            long[] values = new long[size];
            for (int i = 0; i < size; i++) {
                boolean unstable = of(label, i) == UNSTABLE || other.of(label, i) == UNSTABLE;
                values[i] = unstable ? UNSTABLE : function.applyAsLong(of(label, i), other.of(label, i));
            }
            return values;
        });
        return new MessageCounts(size, combined);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof MessageCounts that
                && size == that.size
                && columns.keySet().equals(that.columns.keySet())
                && columns.keySet().stream()
                        .allMatch(label -> Arrays.equals(columns.get(label), that.columns.get(label)));
    }

    @Override
    public int hashCode() {
        return Objects.hash(size, columns.keySet());
    }

    @Override
    public String toString() {
        return size + " messages with " + columns.keySet();
    }
}
