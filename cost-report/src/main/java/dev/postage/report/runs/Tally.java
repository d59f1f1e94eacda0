package dev.postage.report.runs;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;

/**
 * What the selected threads cost between two snapshots: in total, by method and by allocated type.
 *
 * @param total sum over the threads
 * @param methods the non-zero counts per method, excluding its callees
 * @param types the non-zero allocations per type, by normalised binary name
 */
public record Tally(Counts total, SortedMap<MethodKey, Counts> methods, SortedMap<String, Allocation> types) {

    public Tally {
        methods = Collections.unmodifiableSortedMap(new TreeMap<>(methods));
        types = Collections.unmodifiableSortedMap(new TreeMap<>(types));
    }

    /**
     * Subtracts an earlier tally, omitting the entries that are unchanged.
     *
     * @throws ArithmeticException if a difference exceeds 64 bits
     */
    public Tally minus(Tally earlier) {
        return new Tally(
                total.minus(earlier.total),
                difference(methods, earlier.methods, Counts.ZERO, Counts::minus),
                difference(types, earlier.types, Allocation.ZERO, Allocation::minus));
    }

    /** A total whose methods and types are unknown. */
    static Tally of(Counts total) {
        return new Tally(total, new TreeMap<>(), new TreeMap<>());
    }

    Tally plus(Tally other) {
        return minus(other.scaled(value -> -value));
    }

    /** Applies a function to every number. It must map zero to zero. */
    Tally scaled(LongUnaryOperator scale) {
        TreeMap<String, Allocation> scaled = new TreeMap<>(types);
        scaled.replaceAll(
                (_, size) -> new Allocation(scale.applyAsLong(size.blocks()), scale.applyAsLong(size.bytes())));
        return new Tally(total, methods, scaled).map(counts -> counts.map(scale));
    }

    /** This tally with only the {@linkplain Counts#exactPart() part that decides exactness}. */
    public Tally exactPart() {
        return map(Counts::exactPart);
    }

    /** Whether each method has the same {@linkplain Counts#exactPart() exact part} in both. */
    public boolean agreesWith(Tally other) {
        return methods.equals(other.methods) || exactPart().methods.equals(other.exactPart().methods);
    }

    /** Applies a function to the total and to each method, and leaves out the methods that become zero. */
    public Tally map(UnaryOperator<Counts> function) {
        TreeMap<MethodKey, Counts> mapped = new TreeMap<>(methods);
        mapped.replaceAll((_, counts) -> function.apply(counts));
        mapped.values().removeIf(Counts.ZERO::equals);
        return new Tally(function.apply(total), mapped, types);
    }

    private static <K extends Comparable<K>, V> SortedMap<K, V> difference(
            SortedMap<K, V> later, SortedMap<K, V> earlier, V zero, BinaryOperator<V> minus) {
        // a sorted map is copied without a comparison
        TreeMap<K, V> differences = new TreeMap<>(later);
        Map<K, V> left = new HashMap<>(earlier);
        differences.replaceAll((key, value) -> minus.apply(value, Objects.requireNonNullElse(left.remove(key), zero)));
        left.forEach((key, value) -> differences.put(key, minus.apply(zero, value)));
        differences.values().removeIf(zero::equals);
        return differences;
    }
}
