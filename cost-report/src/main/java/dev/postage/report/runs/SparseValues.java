package dev.postage.report.runs;

import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongBinaryOperator;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * The extra metrics of {@link Counts}: an immutable map without zeros. Reading one run adds up a million counts, so this map is
 * shared instead of copied, and two of them are combined in one pass without boxing.
 */
@SuppressWarnings("JdkObsolete") // Counts gives its extra metrics as a SortedMap
final class SparseValues extends AbstractMap<String, Long> implements SortedMap<String, Long> {
    static final SparseValues NONE = new SparseValues(new String[0], new long[0]);

    /** Ascending. */
    private final String[] keys;

    private final long[] values;

    private SparseValues(String[] keys, long[] values) {
        this.keys = keys;
        this.values = values;
    }

    static SparseValues of(SortedMap<String, Long> map) {
        if (map instanceof SparseValues same) {
            return same;
        }
        if (map.isEmpty()) {
            return NONE;
        }
        Map<String, Long> sorted = map.comparator() == null ? map : new TreeMap<>((Map<String, Long>) map);
        Builder copy = new Builder(map.size());
        sorted.forEach(copy::add);
        return copy.build();
    }

    /** Applies the function to the two values of each key that either map has; a missing value is zero. */
    SparseValues combine(SparseValues other, LongBinaryOperator function) {
        Builder result = new Builder(keys.length + other.keys.length);
        int here = 0;
        int there = 0;
        while (here < keys.length || there < other.keys.length) {
            int order =
                    here == keys.length ? 1 : there == other.keys.length ? -1 : keys[here].compareTo(other.keys[there]);
            String key = order <= 0 ? keys[here] : other.keys[there];
            result.add(
                    key, function.applyAsLong(order <= 0 ? values[here++] : 0, order >= 0 ? other.values[there++] : 0));
        }
        return result.build();
    }

    SparseValues filter(Predicate<String> kept) {
        Builder result = new Builder(keys.length);
        for (int i = 0; i < keys.length; i++) {
            result.add(keys[i], kept.test(keys[i]) ? values[i] : 0);
        }
        return result.build();
    }

    boolean any(LongPredicate test) {
        for (long value : values) {
            if (test.test(value)) {
                return true;
            }
        }
        return false;
    }

    /** Zero if the key is missing. */
    long value(String key) {
        int index = Arrays.binarySearch(keys, key);
        return index < 0 ? 0 : values[index];
    }

    @Override
    public int size() {
        return keys.length;
    }

    @Override
    public boolean containsKey(Object key) {
        return key instanceof String name && value(name) != 0;
    }

    @Override
    public Long get(Object key) {
        return containsKey(key) ? value((String) key) : null;
    }

    @Override
    public Set<Entry<String, Long>> entrySet() {
        return tree().entrySet();
    }

    @Override
    public void forEach(BiConsumer<? super String, ? super Long> action) {
        for (int i = 0; i < keys.length; i++) {
            action.accept(keys[i], values[i]);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SparseValues that
                ? Arrays.equals(values, that.values) && Arrays.equals(keys, that.keys)
                : super.equals(other);
    }

    @Override
    public int hashCode() {
        return tree().hashCode();
    }

    @Override
    public Comparator<? super String> comparator() {
        return null;
    }

    @Override
    public SortedMap<String, Long> subMap(String from, String to) {
        return tree().subMap(from, to);
    }

    @Override
    public SortedMap<String, Long> headMap(String to) {
        return tree().headMap(to);
    }

    @Override
    public SortedMap<String, Long> tailMap(String from) {
        return tree().tailMap(from);
    }

    @Override
    public String firstKey() {
        return tree().firstKey();
    }

    @Override
    public String lastKey() {
        return tree().lastKey();
    }

    /** A copy, for the rare callers that treat this as a map. */
    private NavigableMap<String, Long> tree() {
        NavigableMap<String, Long> tree = new TreeMap<>();
        for (int i = 0; i < keys.length; i++) {
            tree.put(keys[i], values[i]);
        }
        return Collections.unmodifiableNavigableMap(tree);
    }

    /** Collects keys in ascending order, and drops zeros. */
    private static final class Builder {
        private final String[] keys;
        private final long[] values;
        private int size;

        Builder(int capacity) {
            keys = new String[capacity];
            values = new long[capacity];
        }

        void add(String key, long value) {
            if (value != 0) {
                keys[size] = key;
                values[size++] = value;
            }
        }

        SparseValues build() {
            return size == 0 ? NONE : new SparseValues(Arrays.copyOf(keys, size), Arrays.copyOf(values, size));
        }
    }
}
