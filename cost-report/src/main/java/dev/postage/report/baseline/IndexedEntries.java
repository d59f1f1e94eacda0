package dev.postage.report.baseline;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A sorted map with a hash index. Test names share long prefixes, which a tree compares at each level. */
@SuppressWarnings("serial") // never serialised
final class IndexedEntries<V> extends TreeMap<String, V> {
    private final Map<String, V> index;

    private IndexedEntries(Map<String, V> entries) {
        putAll(entries);
        index = new HashMap<>(entries);
    }

    /** An unmodifiable copy, in the natural order of the keys. */
    static <V> SortedMap<String, V> copyOf(Map<String, V> entries) {
        return Collections.unmodifiableSortedMap(new IndexedEntries<>(entries));
    }

    @Override
    public V get(Object key) {
        return index.get(key);
    }

    @Override
    public boolean containsKey(Object key) {
        return index.containsKey(key);
    }
}
