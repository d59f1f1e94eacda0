package dev.postage.agent.collect.names;

import dev.postage.agent.counts.ItemCount;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Numbers the items of the extra metrics, so that they are sorted once rather than for each thread of each snapshot. */
final class ItemTable {
    private final Map<String, Item> byName = new HashMap<>();
    private final SortedSet<Item> items = new TreeSet<>();

    /** A copy of the items, because the JDK's iterators are instrumented and slow. */
    private Item[] sorted = {};

    /** Returns the item's number, from 0. */
    int number(int metric, String name) {
        Item namesake = byName.get(name);
        for (Item item = namesake; item != null; item = item.namesake) {
            if (item.metric == metric) {
                return item.number;
            }
        }
        Item added = new Item(items.size(), metric, name, namesake);
        byName.put(name, added);
        items.add(added);
        return added.number;
    }

    /**
     * Names the values that are not zero, sorted by metric and name.
     *
     * @param values by item number; may lack the last items
     */
    List<ItemCount> counts(long[] values) {
        if (sorted.length < items.size()) {
            sorted = items.toArray(new Item[0]);
        }
        List<ItemCount> counts = new ArrayList<>();
        for (Item item : sorted) {
            if (item.number < values.length && values[item.number] != 0) {
                counts.add(new ItemCount(item.metric, item.name, values[item.number]));
            }
        }
        return counts;
    }

    /** @param namesake an item of another metric with the same name; null if there is none */
    private record Item(int number, int metric, String name, Item namesake) implements Comparable<Item> {
        @Override
        public int compareTo(Item other) {
            return metric == other.metric ? name.compareTo(other.name) : metric - other.metric;
        }
    }
}
