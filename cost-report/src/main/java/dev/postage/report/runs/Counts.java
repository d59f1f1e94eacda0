package dev.postage.report.runs;

import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongBinaryOperator;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;

/**
 * One number for each metric: a total, or the difference of two totals. Immutable.
 *
 * <p>The three standard metrics have fields of their own. All others are zero in nearly every method, so they are kept
 * in a sparse map. The map therefore does not show which metrics were measured; {@link RunScope#extraMetrics()} does.
 *
 * @param instructions bytecode instructions executed
 * @param blocks objects and arrays allocated
 * @param bytes the size of those objects, as the JVM lays them out
 * @param extra the other metrics by label, such as {@code calls(com.acme.Prices#lookUp)}, and their {@link Items};
 *     zeros are dropped
 */
public record Counts(long instructions, long blocks, long bytes, SortedMap<String, Long> extra) {

    /** Zero in every metric. */
    public static final Counts ZERO = new Counts(0, 0, 0);

    /** Orders by instructions, then by objects, then by bytes, then by the extra metrics in the order of their labels. */
    public static final Comparator<Counts> BY_COST = Comparator.comparingLong(Counts::instructions)
            .thenComparingLong(Counts::blocks)
            .thenComparingLong(Counts::bytes)
            .thenComparing(Counts::compareExtra);

    public Counts {
        extra = SparseValues.of(extra);
    }

    /** Counts that are zero in all but the standard metrics. */
    public Counts(long instructions, long blocks, long bytes) {
        this(instructions, blocks, bytes, SparseValues.NONE);
    }

    /** Counts that hold this value for the metric with this label, and zero for all others. */
    public static Counts of(String label, long value) {
        return switch (label) {
            case "instructions" -> new Counts(value, 0, 0);
            case "blocks" -> new Counts(0, value, 0);
            case "bytes" -> new Counts(0, 0, value);
            default -> new Counts(0, 0, 0, new TreeMap<>(Map.of(label, value)));
        };
    }

    /** The value of the metric with this label, whether it is a standard or an extra one. */
    public long value(String label) {
        return switch (label) {
            case "instructions" -> instructions;
            case "blocks" -> blocks;
            case "bytes" -> bytes;
            default -> extra(label);
        };
    }

    private SparseValues sparse() {
        return (SparseValues) extra;
    }

    private static int compareExtra(Counts one, Counts other) {
        return one.minus(other).extra.values().stream()
                .findFirst()
                .map(Long::signum)
                .orElse(0);
    }

    /** The value of an extra metric; 0 if it has no entry. */
    public long extra(String label) {
        return sparse().value(label);
    }

    /**
     * Adds metric by metric.
     *
     * @throws ArithmeticException if a sum exceeds 64 bits
     */
    public Counts plus(Counts other) {
        return other.extra.isEmpty() ? combineStandard(other, Math::addExact, extra) : combine(other, Math::addExact);
    }

    /**
     * Subtracts metric by metric; a difference may be negative.
     *
     * @throws ArithmeticException if a difference exceeds 64 bits
     */
    public Counts minus(Counts other) {
        return other.extra.isEmpty()
                ? combineStandard(other, Math::subtractExact, extra)
                : combine(other, Math::subtractExact);
    }

    /** Applies a function to each metric. The function must map zero to zero. */
    public Counts map(LongUnaryOperator function) {
        return combine(ZERO, (value, _) -> function.applyAsLong(value));
    }

    /** Applies a function to each metric of these counts and the others. The function must map two zeros to zero. */
    public Counts combine(Counts other, LongBinaryOperator function) {
        return combineStandard(
                other,
                function,
                extra.isEmpty() && other.extra.isEmpty() ? extra : sparse().combine(other.sparse(), function));
    }

    private Counts combineStandard(Counts other, LongBinaryOperator function, SortedMap<String, Long> combinedExtra) {
        return new Counts(
                function.applyAsLong(instructions, other.instructions),
                function.applyAsLong(blocks, other.blocks),
                function.applyAsLong(bytes, other.bytes),
                combinedExtra);
    }

    /** These counts with every negative value replaced by zero. */
    public Counts positivePart() {
        return map(value -> Math.max(0, value));
    }

    /** These counts with only the standard metrics and the extra metrics that have one of these labels, with their items. */
    public Counts retaining(Collection<String> labels) {
        return filter(key -> labels.contains(Items.metricOf(key)));
    }

    /**
     * The part on which JVMs must agree for a cost to be exact: the standard metrics and the requested ones. The other built-in
     * metrics may depend on timing even if the same bytecode runs.
     */
    public Counts exactPart() {
        return filter(MetricLabels::isRequested);
    }

    /** Everything but the {@link #exactPart()}. */
    public Counts builtInPart() {
        return minus(exactPart());
    }

    /** These counts with only the standard metrics and the keys of {@link #extra()} that pass the test. */
    public Counts filter(Predicate<String> keys) {
        return extra.isEmpty() ? this : new Counts(instructions, blocks, bytes, sparse().filter(keys));
    }

    /** Whether the value of any metric passes a test. The test must be false for zero. */
    public boolean any(LongPredicate test) {
        return test.test(instructions) || test.test(blocks) || test.test(bytes) || sparse().any(test);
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
