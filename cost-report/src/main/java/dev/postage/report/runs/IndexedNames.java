package dev.postage.report.runs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.IntFunction;

/**
 * Resolves the method or type indexes of a counts file to names. A name is built and sorted only when it is first
 * needed, because most entries belong to start-up or to other threads. Not thread-safe.
 *
 * @param <K> a name; several indexes may share one
 * @param <V> a value
 */
final class IndexedNames<K extends Comparable<K>, V> {
    private final IntFunction<K> naming;
    private final V zero;
    private final BinaryOperator<V> plus;
    private final boolean[] named;
    private final TreeMap<K, List<Integer>> indexes = new TreeMap<>();

    /** Maps the same names to zero. Copying a sorted map needs no comparisons. */
    private final TreeMap<K, V> zeros = new TreeMap<>();

    /** @param size how many indexes there are */
    IndexedNames(int size, IntFunction<K> naming, V zero, BinaryOperator<V> plus) {
        this.naming = naming;
        this.zero = zero;
        this.plus = plus;
        this.named = new boolean[size];
    }

    /** A zero for each index, to add to. */
    List<V> newTotals() {
        return new ArrayList<>(Collections.nCopies(named.length, zero));
    }

    /** Sums the values by name, omitting zeros. */
    SortedMap<K, V> of(IntFunction<V> byIndex) {
        for (int i = 0; i < named.length; i++) {
            if (!named[i] && !zero.equals(byIndex.apply(i))) {
                name(i);
            }
        }
        TreeMap<K, V> values = new TreeMap<>(zeros);
        Iterator<List<Integer>> ofNames = indexes.values().iterator();
        values.replaceAll((_, _) -> sum(ofNames.next(), byIndex));
        values.values().removeIf(zero::equals);
        return values;
    }

    private void name(int index) {
        K name = naming.apply(index);
        named[index] = true;
        indexes.computeIfAbsent(name, _ -> new ArrayList<>(1)).add(index);
        zeros.put(name, zero);
    }

    private V sum(List<Integer> ofName, IntFunction<V> byIndex) {
        V sum = byIndex.apply(ofName.getFirst());
        for (int i = 1; i < ofName.size(); i++) {
            sum = plus.apply(sum, byIndex.apply(ofName.get(i)));
        }
        return sum;
    }
}
