package dev.postage.report.runs;

import dev.postage.agent.counts.SqlComments;
import dev.postage.agent.counts.SqlStructure;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The named parts of a metric: SQL statements by text, native calls by method, retained objects by type. The total of a
 * {@link Tally} holds them among its extra metrics, under keys like {@code native.calls[java.lang.System.nanoTime]}, so that they
 * are subtracted and compared along with everything else. The counts of methods and call paths have none, except
 * for the work that {@link TimeEstimate} has yet to price.
 */
public final class Items {
    private Items() {}

    /** The key of an item in {@link Counts#extra()}. */
    public static String key(String metricLabel, String item) {
        return metricLabel + '[' + redact(metricLabel, item) + ']';
    }

    /** An item's name without the comments and possible values that earlier releases left in SQL statements. */
    public static String redact(String metricLabel, String item) {
        return metricLabel.startsWith("sql.") ? SqlStructure.of(SqlComments.cutOff(item)) : item;
    }

    /** The label of the metric that a key of {@link Counts#extra()} belongs to; the key itself unless it is an item's. */
    public static String metricOf(String key) {
        int open = key.indexOf('[');
        return open < 0 ? key : key.substring(0, open);
    }

    /** Whether a key of {@link Counts#extra()} is that of an item. */
    public static boolean isItem(String key) {
        return key.indexOf('[') >= 0;
    }

    /** The items of one metric that are not zero, by name. */
    public static SortedMap<String, Long> of(Counts counts, String metricLabel) {
        SortedMap<String, Long> items = new TreeMap<>();
        counts.extra().forEach((key, value) -> {
            if (key.startsWith(metricLabel) && key.startsWith("[", metricLabel.length())) {
                items.put(key.substring(metricLabel.length() + 1, key.length() - 1), value);
            }
        });
        return items;
    }

    /** The counts without any item. */
    public static Counts removedFrom(Counts counts) {
        return counts.filter(key -> !isItem(key));
    }
}
