package dev.postage.agent.library;

import java.util.HashMap;
import java.util.Map;

/** A hash table that keeps {@linkplain Literals copies} of its keys. Any thread may read it once it is filled. */
public final class LiteralMap<V> {
    private final Map<String, V> values = new HashMap<>();

    /** Adds or replaces the value of a key. */
    public void put(String literal, V value) {
        values.put(Literals.copy(literal), value);
    }

    /** Returns null if there is no such key. The key is hashed, so it must not be a literal. */
    public V get(String key) {
        return values.get(key);
    }

    /** Like {@link #get}, with a value for a missing key. */
    public V getOrDefault(String key, V otherwise) {
        return values.getOrDefault(key, otherwise);
    }
}
