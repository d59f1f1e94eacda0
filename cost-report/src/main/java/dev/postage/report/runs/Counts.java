package dev.postage.report.runs;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongBinaryOperator;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;

/**
 * One number for each metric: a total, or the difference of two totals. Immutable.
 *
 * <p>The three standard metrics have fields of their own. All others are zero in nearly every method, so they are kept in
 * a sparse map. The map therefore does not tell which metrics were measured; {@link Run#extraMetrics()} does.
 *
 * @param instructions bytecode instructions executed
 * @param blocks objects and arrays allocated
 * @param bytes the size of those objects, as the JVM lays them out
 * @param extra the other metrics by label, such as {@code calls(com.acme.Prices#lookUp)}, and their {@link Items}; zeros are dropped
 */
public record Counts(long instructions, long blocks, long bytes, SortedMap<String, Long> extra) {
    private static final SortedMap<String, Long> NO_EXTRA = Collections.emptySortedMap();

    /** Zero in every metric. */
    public static final Counts ZERO = new Counts(0, 0, 0);

    /** Orders by instructions, then by objects, then by bytes, then by the extra metrics in the order of their labels. */
    public static final Comparator<Counts> BY_COST = Comparator.comparingLong(Counts::instructions)
            .thenComparingLong(Counts::blocks)
            .thenComparingLong(Counts::bytes)
            .thenComparing(Counts::compareExtra);

    public Counts {
        extra = extra.isEmpty() ? NO_EXTRA : withoutZeros(extra);
    }

    /** Counts that are zero in all but the standard metrics. */
    public Counts(long instructions, long blocks, long bytes) {
        this(instructions, blocks, bytes, NO_EXTRA);
    }

    private static SortedMap<String, Long> withoutZeros(SortedMap<String, Long> extra) {
        TreeMap<String, Long> copy = new TreeMap<>(extra);
        copy.values().removeIf(value -> value == 0);
        return Collections.unmodifiableSortedMap(copy);
    }

    private static int compareExtra(Counts one, Counts other) {
        return one.minus(other).extra.values().stream()
                .findFirst()
                .map(Long::signum)
                .orElse(0);
    }

    /** The value of an extra metric; 0 if it has no entry. */
    public long extra(String label) {
        return extra.getOrDefault(label, 0L);
    }

    /**
     * Adds metric by metric.
     *
     * @throws ArithmeticException if a sum exceeds 64 bits
     */
    public Counts plus(Counts other) {
        return combine(other, Math::addExact);
    }

    /**
     * Subtracts metric by metric; a difference may be negative.
     *
     * @throws ArithmeticException if a difference exceeds 64 bits
     */
    public Counts minus(Counts other) {
        return combine(other, Math::subtractExact);
    }

    /** Applies a function to each metric. The function must map zero to zero. */
    public Counts map(LongUnaryOperator function) {
        return combine(ZERO, (value, zero) -> function.applyAsLong(value));
    }

    /** Applies a function to each metric of these counts and the others. The function must map two zeros to zero. */
    public Counts combine(Counts other, LongBinaryOperator function) {
        return new Counts(
                function.applyAsLong(instructions, other.instructions),
                function.applyAsLong(blocks, other.blocks),
                function.applyAsLong(bytes, other.bytes),
                extra.isEmpty() && other.extra.isEmpty() ? NO_EXTRA : combineExtra(other, function));
    }

    private SortedMap<String, Long> combineExtra(Counts other, LongBinaryOperator function) {
        TreeSet<String> labels = new TreeSet<>(extra.keySet());
        labels.addAll(other.extra.keySet());
        TreeMap<String, Long> combined = new TreeMap<>();
        labels.forEach(label -> combined.put(label, function.applyAsLong(extra(label), other.extra(label))));
        return combined;
    }

    /** These counts with every negative value replaced by zero. */
    public Counts positivePart() {
        return map(value -> Math.max(0, value));
    }

    /** These counts with only the standard metrics and the extra metrics that have one of these labels, with their items. */
    public Counts retaining(Collection<String> labels) {
        if (extra.isEmpty()) {
            return this;
        }
        TreeMap<String, Long> retained = new TreeMap<>(extra);
        retained.keySet().removeIf(key -> !labels.contains(Items.metricOf(key)));
        return new Counts(instructions, blocks, bytes, retained);
    }

    /** Whether the value of any metric passes a test. The test must be false for zero. */
    public boolean any(LongPredicate test) {
        return test.test(instructions)
                || test.test(blocks)
                || test.test(bytes)
                || (!extra.isEmpty() && extra.values().stream().anyMatch(test::test));
    }

    boolean anyNegative() {
        return any(value -> value < 0);
    }

    // A record's generated equals goes through method handles, which C1 cannot inline, and one run compares a million
    // counts.
    @Override
    public boolean equals(Object other) {
        return other instanceof Counts that
                && instructions == that.instructions
                && blocks == that.blocks
                && bytes == that.bytes
                && (extra.isEmpty() ? that.extra.isEmpty() : extra.equals(that.extra));
    }

    @Override
    public int hashCode() {
        return 31 * (31 * Long.hashCode(instructions) + Long.hashCode(blocks)) + Long.hashCode(bytes);
    }
}
